package io.slipway.placement;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Constraint;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PortRequest;
import io.slipway.marathonapi.Preference;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Volume;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.Pools;
import io.slipway.resources.Resources;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The requirements of an app's instances.
 *
 * @param app the app's id
 * @param instances its target number of instances
 * @param scalars cpus, mem, disk and gpus, unreserved
 * @param ports its ports, in order
 * @param roles the offers it uses, and which resources of them
 * @param constraints its constraints
 * @param jdkLabel the required Java versions, from its label; null for any
 * @param image its container image; null for a process
 * @param volumes its persistent volumes, whose sizes are part of the scalars
 * @param preferences its soft constraints
 * @param atData whether a constraint keeps it on the nodes that have its data
 */
public record Requirements(
        PathId app,
        int instances,
        Resources scalars,
        List<PortRequest> ports,
        AcceptedRoles roles,
        List<Constraint> constraints,
        @Nullable String jdkLabel,
        @Nullable String image,
        List<Volume.Persistent> volumes,
        List<Preference> preferences,
        boolean atData) {
    /** Copies the collections. */
    public Requirements {
        ports = List.copyOf(ports);
        constraints = List.copyOf(constraints);
        volumes = List.copyOf(volumes);
        preferences = List.copyOf(preferences);
    }

    /** Without preferences. */
    public Requirements(
            PathId app,
            int instances,
            Resources scalars,
            List<PortRequest> ports,
            AcceptedRoles roles,
            List<Constraint> constraints,
            @Nullable String jdkLabel,
            @Nullable String image,
            List<Volume.Persistent> volumes) {
        this(app, instances, scalars, ports, roles, constraints, jdkLabel, image, volumes, List.of(), false);
    }

    /** Whether instances have persistent data and therefore must return to the same agent. */
    boolean keepsData() {
        return !volumes.isEmpty();
    }

    /** The scalars without those volumes that {@code some} selects. */
    Resources scalarsWithout(Predicate<Volume.Persistent> some) {
        long size =
                volumes.stream().filter(some).mapToLong(Volume.Persistent::size).sum();
        return size == 0 ? scalars : scalars.without(Resources.scalar(Resources.DISK, (double) size));
    }

    /** Whether an agent is meant by the roles, by the pools, and by the constraints that depend on the node only. */
    public boolean matches(Fleet.Member agent, Pools pools) {
        return isAdmitted(Node.of(agent), pools)
                && agent.total().entries().stream()
                        .anyMatch(one -> one.name().equals(Resources.CPUS)
                                && roles.on(Node.of(agent)).resources().contains(one.role()))
                && !Constraints.breaksAlone(constraints, Node.of(agent));
    }

    /** A copy with one more constraint. */
    public Requirements with(Constraint constraint) {
        List<Constraint> all =
                Stream.concat(constraints.stream(), Stream.of(constraint)).toList();
        return new Requirements(
                app, instances, scalars, ports, roles, all, jdkLabel, image, volumes, preferences, atData);
    }

    Requirements boundToData() {
        return new Requirements(
                app, instances, scalars, ports, roles, constraints, jdkLabel, image, volumes, preferences, true);
    }

    /** The top-level name of the app. */
    String team() {
        return app.segments().isEmpty() ? "" : app.segments().get(0);
    }

    /** Pools keep no instance from its data, and no node from what operators run on every node. */
    boolean obeys(Pools pools) {
        return !pools.isNone()
                && !atData
                && (pools.tenants().contains(team()) || !constraints.contains(Constraints.OWN_AGENT));
    }

    boolean isAdmitted(Node node, Pools pools) {
        return !obeys(pools) || pools.admits(team(), node.attributes());
    }

    /** The requirements of {@code app}; without {@code acceptedResourceRoles} it accepts {@code defaultRoles}. */
    public static Requirements of(RunSpec app, Set<String> defaultRoles) {
        TaskTemplate template = TaskTemplate.of(app);
        Requirements own = new Requirements(
                app.id(),
                app.instances(),
                app.resources(),
                template.ports(),
                AcceptedRoles.of(app, defaultRoles),
                NeededFeatures.withConstraintsOf(template),
                app.labels().get(AppDefinition.JDK_LABEL),
                app.images().stream().findFirst().orElse(null),
                app.persistentVolumes(),
                app.preferences(),
                false);
        return app.scheduling().everyNode() ? own.with(Constraints.OWN_AGENT) : own;
    }
}
