package io.slipway.folders.ledger;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.slipway.client.Folders;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.Autoscale;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * What makes a folder a preview: all at and below its path is removed at its end.
 *
 * @param cpus the most that its apps and pods may book
 * @param mem the same in MiB
 * @param removing whether its removal has begun, which cannot be undone
 * @param apart only stored, for release 0.4.0: it gives a preview without this the user and the rights of its team
 */
public record Preview(
        Instant expires,
        double cpus,
        double mem,
        boolean removing,

        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean apart) {
    private static final double ROUNDING = 1e-6;

    /** @throws ApiError 403 if a change takes the workloads at a path further above the limits */
    void check(PathId path, Group before, Group after) {
        check(
                path,
                "CPUs",
                removing ? 0 : cpus,
                booked(before, path, RunSpec::cpus),
                booked(after, path, RunSpec::cpus));
        check(path, "MiB", removing ? 0 : mem, booked(before, path, RunSpec::mem), booked(after, path, RunSpec::mem));
    }

    /** Returns it as the API shows it. */
    public Folders.Preview response() {
        return new Folders.Preview(expires, cpus, mem, removing, apart);
    }

    private void check(PathId path, String unit, double limit, double before, double after) {
        if (after > limit + ROUNDING && after > before + ROUNDING) {
            throw new ApiError(
                    403,
                    removing
                            ? "the preview " + path + " is being removed; apply it again when it is gone"
                            : "the preview " + path + " may book " + plain(limit) + " " + unit + ", but would book "
                                    + plain(after) + "; raise the limit in the field 'preview' of its folder");
        }
    }

    /** An autoscaled app counts with its maximum. */
    private static double booked(Group root, PathId path, ToDoubleFunction<RunSpec> amount) {
        return Stream.concat(
                        root.runSpec(path).stream(), root.group(path).stream().flatMap(Group::allRunSpecs))
                .mapToDouble(spec -> {
                    Autoscale autoscale = spec.autoscale();
                    return amount.applyAsDouble(spec)
                            * Math.max(spec.instances(), autoscale == null ? 0 : autoscale.max());
                })
                .sum();
    }

    private static String plain(double amount) {
        return BigDecimal.valueOf(Math.round(amount * 1000), 3)
                .stripTrailingZeros()
                .toPlainString();
    }
}
