package io.slipway.placement;

import io.slipway.marathonapi.Constraint;
import io.slipway.marathonapi.template.ContainerTemplate;
import io.slipway.marathonapi.template.MountTemplate;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.mesosapi.AgentFeature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The features that a definition needs of an agent, as constraints. Pure. */
final class NeededFeatures {
    private NeededFeatures() {}

    private static boolean needs(TaskTemplate template, ContainerTemplate container, AgentFeature feature) {
        boolean process = container.image() == null;
        return switch (feature) {
            case PROCESS_MOUNTS -> process && mounts(container, MountTemplate.Host.class);
            case PROCESS_VOLUMES -> process && mounts(container, MountTemplate.External.class);
            case BUILD_IMAGES -> container.added().buildImages();
            case PROCESS_NETWORKS -> process && !template.spec().usesHostNetwork();
        };
    }

    private static boolean mounts(ContainerTemplate container, Class<? extends MountTemplate.Source> kind) {
        return container.mounts().stream().anyMatch(mount -> kind.isInstance(mount.source()));
    }

    /** The definition's own constraints, and one for each feature. */
    static List<Constraint> withConstraintsOf(TaskTemplate template) {
        List<Constraint> all = new ArrayList<>(template.spec().constraints());
        for (AgentFeature feature : AgentFeature.values()) {
            if (template.containers().stream().anyMatch(container -> needs(template, container, feature))) {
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
