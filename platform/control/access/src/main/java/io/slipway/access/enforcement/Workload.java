package io.slipway.access.enforcement;

import io.slipway.access.policy.SpecWishes;
import io.slipway.access.policy.Wish;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.template.TaskTemplate;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Something that starts commands.
 *
 * @param kind {@code app}, {@code pod}, {@code job} or {@code framework}
 */
record Workload(PathId path, String kind, Origin origin, List<Wish> wishes) {
    static final String PACKAGE_LABEL = "DCOS_PACKAGE_NAME";

    /** Who has made it, as far as that is known. */
    enum Origin {
        /** Its path decides how it runs. */
        ANYBODY,
        /** A bundled package, or something else that asks to run unprivileged. */
        PACKAGE,
        /** A developer. */
        DEVELOPER;

        /** Stored apps of their releases up to 0.2.0 lack the label {@code SLIPWAY_CONFINED}. The list never grows. */
        private static final Set<String> BUNDLED = Set.of(
                "cassandra",
                "edge",
                "hudson",
                "jenkins",
                "jenkins-agents",
                "kafka",
                "kafka-connect",
                "kairosdb",
                "monitoring",
                "postgresql",
                "registry",
                "spark",
                "timeseries");

        /** No label gives more than a workload without any gets, so it does not matter who has set them. */
        static Origin of(Map<String, String> labels) {
            boolean bundled = BUNDLED.contains(labels.getOrDefault(PACKAGE_LABEL, ""));
            return labels.containsKey("SLIPWAY_CONFINED") || (bundled && !labels.containsKey("SLIPWAY_NEEDS_ROOT"))
                    ? PACKAGE
                    : ANYBODY;
        }
    }

    static Workload of(RunSpec spec) {
        return new Workload(
                spec.id(),
                spec instanceof AppDefinition ? "app" : "pod",
                Origin.of(spec.labels()),
                SpecWishes.of(TaskTemplate.of(spec)));
    }

    static Workload ofJob(RunSpec job) {
        return new Workload(job.id(), "job", Origin.of(job.labels()), SpecWishes.of(TaskTemplate.ofJob(job)));
    }

    Workload byDeveloper() {
        return new Workload(path, kind, Origin.DEVELOPER, wishes);
    }
}
