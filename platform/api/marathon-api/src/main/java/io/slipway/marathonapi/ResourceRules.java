package io.slipway.marathonapi;

import io.slipway.marathonapi.ValidationFailure.Violation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Upper limits for resources and instances. Without those for resources, the total of a
 * definition could be more than {@link io.slipway.resources.Resources} can represent, and the scheduler would fail when
 * it looks for an offer.
 */
final class ResourceRules {
    /** More CPUs or MiB than any agent has. */
    static final long AMOUNT_MAX = 10_000_000_000L;

    /** As many as one cluster is measured with. Every instance takes memory on the masters, even while it waits. */
    static final int INSTANCES_MAX = 1_000_000;

    private ResourceRules() {}

    /** @param path of the object with these fields; empty for the app itself */
    static void check(String path, double cpus, double mem, double disk, List<Violation> violations) {
        check(path + "/cpus", cpus, violations);
        check(path + "/mem", mem, violations);
        check(path + "/disk", disk, violations);
    }

    /** @param path of the object with the field {@code resourceLimits} */
    static void limits(
            String path, @Nullable ResourceLimits limits, double cpus, double mem, List<Violation> violations) {
        if (limits != null) {
            limit(path + "/resourceLimits/cpus", limits.cpus(), cpus, violations);
            limit(path + "/resourceLimits/mem", limits.mem(), mem, violations);
        }
    }

    private static void limit(String path, @Nullable Double limit, double request, List<Violation> violations) {
        if (limit != null && limit < request) {
            violations.add(new Violation(
                    path, "must be \"unlimited\" or not less than the request, " + JsonNumbers.text(request)));
        }
    }

    static void instances(String path, int instances, List<Violation> violations) {
        if (instances > INSTANCES_MAX) {
            violations.add(new Violation(path, "is greater than " + INSTANCES_MAX));
        }
    }

    static void check(String path, double amount, List<Violation> violations) {
        if (amount > AMOUNT_MAX) {
            violations.add(new Violation(path, "is greater than " + AMOUNT_MAX));
        }
    }
}
