package io.slipway.placement;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Constraint;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Volume;
import io.slipway.mesosapi.AgentFeature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The features that a definition needs of an agent, as constraints. Pure. */
final class NeededFeatures {
    private NeededFeatures() {}

    private static boolean needs(RunSpec spec, AgentFeature feature) {
        return switch (feature) {
            case PROCESS_MOUNTS ->
                spec instanceof PodDefinition pod ? processMountsHost(pod) : processHas(spec, Volume.Host.class);
            case PROCESS_VOLUMES -> processHas(spec, Volume.External.class);
            case CONFIG_FILES -> !spec.files().isEmpty();
            case PROCESS_NETWORKS -> !spec.usesHostNetwork() && hasProcess(spec);
        };
    }

    private static boolean processHas(RunSpec spec, Class<? extends Volume> kind) {
        return spec instanceof AppDefinition app
                && app.images().isEmpty()
                && app.container() != null
                && app.container().volumes().stream().anyMatch(kind::isInstance);
    }

    private static boolean processMountsHost(PodDefinition pod) {
        return pod.containers().stream()
                .filter(container -> container.image() == null)
                .flatMap(container -> container.mounts().stream())
                .anyMatch(mount -> pod.hostPath(mount).isPresent());
    }

    private static boolean hasProcess(RunSpec spec) {
        return spec instanceof PodDefinition pod
                ? pod.containers().stream().anyMatch(container -> container.image() == null)
                : spec.images().isEmpty();
    }

    /** The definition's own constraints, and one for each feature. */
    static List<Constraint> withConstraintsOf(RunSpec spec) {
        List<Constraint> all = new ArrayList<>(spec.constraints());
        for (AgentFeature feature : AgentFeature.values()) {
            if (needs(spec, feature)) {
                all.add(constraint(feature));
            }
        }
        return all;
    }

    /** The feature that a constraint asks for. */
    static Optional<AgentFeature> behind(Constraint constraint) {
        return Stream.of(AgentFeature.values())
                .filter(feature -> constraint(feature).equals(constraint))
                .findFirst();
    }

    private static Constraint constraint(AgentFeature feature) {
        return new Constraint(feature.attribute(), Constraint.Operator.IS, AgentFeature.YES);
    }
}
