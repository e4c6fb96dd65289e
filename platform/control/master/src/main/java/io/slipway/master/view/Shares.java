package io.slipway.master.view;

import io.slipway.mesosapi.FrameworkId;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The use of the cluster's resources, by framework and role.
 *
 * @param total the resources of all agents
 * @param roles by share, the largest first
 * @param frameworks by share, the largest first
 */
public record Shares(Resources total, List<OfRole> roles, List<OfFramework> frameworks) {
    private static final List<String> COUNTED =
            List.of(Resources.CPUS, Resources.MEM, Resources.DISK, Resources.GPUS, Revocable.CPUS, Revocable.MEM);

    /** Copies the lists. */
    public Shares {
        roles = List.copyOf(roles);
        frameworks = List.copyOf(frameworks);
    }

    /**
     * The resources that are allocated and offered.
     *
     * @param dominant the resource with the largest share
     * @param share that share, from 0 to 1
     */
    public record Use(Resources allocated, Resources offered, String dominant, double share) {
        private static Use of(Resources allocated, Resources offered, Resources total) {
            String dominant = Resources.CPUS;
            double share = 0;
            for (String name : COUNTED) {
                double all = total.amount(Revocable.plainName(name));
                double part = all == 0 ? 0 : (allocated.amount(name) + offered.amount(name)) / all;
                if (part > share) {
                    dominant = Revocable.plainName(name);
                    share = part;
                }
            }
            return new Use(allocated, offered, dominant, share);
        }
    }

    /** The use by all frameworks of a role. */
    public record OfRole(String role, Use use) {}

    /**
     * The use by a framework for one of its roles.
     *
     * @param tasks the number of its tasks
     * @param wantsOffers whether it currently wants offers for the role
     */
    public record OfFramework(FrameworkId id, String name, String role, Use use, int tasks, boolean wantsOffers) {}

    /** Computes the shares from tasks that have not ended and open offers. */
    public static Shares of(MasterView view) {
        ResourceSum all = new ResourceSum();
        view.agents().forEach(agent -> all.add(agent.info().resources().flatten()));
        Resources total = all.total();
        Map<String, Sums> byRole = new TreeMap<>();
        List<OfFramework> frameworks = new ArrayList<>();
        for (FrameworkView framework : view.frameworks()) {
            Map<String, Sums> own = new TreeMap<>();
            framework.info().roles().forEach(role -> own.put(role, new Sums()));
            framework.charged().stream()
                    .filter(task -> !task.state().terminal())
                    .forEach(task -> own.computeIfAbsent(task.info().role(), unused -> new Sums())
                            .task(task.info().resources()));
            framework
                    .offers()
                    .forEach(open -> own.computeIfAbsent(open.offer().role(), unused -> new Sums())
                            .offered
                            .add(open.offer().resources().flatten()));
            own.forEach((role, sums) -> {
                byRole.computeIfAbsent(role, unused -> new Sums()).add(sums);
                boolean wants = framework.connected()
                        && framework.info().roles().contains(role)
                        && !framework.suppressed().contains(role);
                frameworks.add(new OfFramework(
                        framework.id(), framework.info().name(), role, sums.use(total), sums.tasks, wants));
            });
        }
        List<OfRole> roles = new ArrayList<>();
        byRole.forEach((role, sums) -> roles.add(new OfRole(role, sums.use(total))));
        roles.sort(Comparator.comparingDouble(one -> -one.use.share));
        frameworks.sort(Comparator.comparingDouble(one -> -one.use.share));
        return new Shares(total, roles, frameworks);
    }

    private static final class Sums {
        final ResourceSum allocated = new ResourceSum();
        final ResourceSum offered = new ResourceSum();
        int tasks;

        void task(Resources resources) {
            allocated.add(resources.flatten());
            tasks++;
        }

        void add(Sums other) {
            allocated.add(other.allocated.total());
            offered.add(other.offered.total());
            tasks += other.tasks;
        }

        Use use(Resources total) {
            return Use.of(allocated.total(), offered.total(), total);
        }
    }
}
