package io.slipway.marathonapi;

import io.slipway.resources.Resources;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A definition that the scheduler keeps running: an app, whose instances have one task, or a pod, whose instances have
 * one task per container. Placement, launches, deployments and history use only this interface.
 */
public sealed interface RunSpec permits AppDefinition, PodDefinition {
    /** Its absolute path. */
    PathId id();

    /** The desired number of instances. */
    int instances();

    /** Resources of each instance without ports. */
    Resources resources();

    /** The ports of each instance, in order. */
    List<PortRequest> portRequests();

    /** The service port of each port, in the same order. Those of a pod are 0: it has none. */
    default List<Integer> servicePorts() {
        return portRequests().stream().map(PortRequest::servicePort).toList();
    }

    /** The indexes of the ports that have an HTTP health check. */
    List<Integer> httpPortIndexes();

    /** Whether it has labels for load balancers. */
    default boolean isBalanced() {
        return labels().keySet().stream().anyMatch(name -> name.startsWith(AppDefinition.BALANCER_LABELS));
    }

    /** The CPUs of the tasks of one instance, without those of an executor. */
    double cpus();

    /** The same for the memory, in MiB. */
    double mem();

    /** How its number of instances follows its load; null if it does not. */
    @Nullable
    Autoscale autoscale();

    /** Returns a copy with this policy. */
    RunSpec withAutoscale(@Nullable Autoscale policy);

    /** The word for it in messages and commands: {@code app} or {@code pod}. */
    default String noun() {
        return this instanceof PodDefinition ? "pod" : "app";
    }

    /** The networks that its tasks join. */
    List<Network> networks();

    /** Whether its tasks share the network of their agent. */
    default boolean usesHostNetwork() {
        return networks().stream().allMatch(network -> network.mode() == Network.Mode.HOST);
    }

    /** The container images of its tasks; empty for processes without an image. */
    List<String> images();

    /** Where instances may be placed. */
    List<Constraint> constraints();

    /** Roles whose resources it accepts; null for the default. */
    @Nullable
    List<String> acceptedResourceRoles();

    /** The role that its resources are allocated to. */
    String role();

    /** Its labels in the order of the definition. */
    Map<String, String> labels();

    /** The config files of all its tasks. */
    List<ConfigFile> files();

    /** The sources of its secrets by name. */
    Map<String, String> secrets();

    /** Apps, pods and groups that are deployed before it. */
    List<PathId> dependencies();

    /** What Slipway adds to its scheduling. */
    Scheduling scheduling();

    /** Where instances should be placed if possible. */
    default List<Preference> preferences() {
        return scheduling().preferences();
    }

    /** Whether the nodes decide its number of instances: it has {@code everyNode} and is not suspended. */
    default boolean isOnEveryNode() {
        return scheduling().everyNode() && instances() > 0;
    }

    /** Delays after failures. */
    BackoffStrategy backoff();

    /** How deployments replace instances. */
    UpgradeStrategy upgradeStrategy();

    /** Which instances are stopped first when it is scaled down. */
    KillSelection killSelection();

    /** What happens to instances on unreachable agents. */
    UnreachableStrategy unreachableStrategy();

    /** When this definition was created. */
    Instant version();

    /** The times of the last changes. */
    VersionInfo versionInfo();

    /** Whether instances have health checks. */
    boolean hasHealthChecks();

    /** The persistent volumes of each instance. Their sizes are part of {@link #resources}. */
    List<Volume.Persistent> persistentVolumes();

    /** Whether instances have persistent volumes. */
    default boolean isResident() {
        return !persistentVolumes().isEmpty();
    }

    /** Whether it may never have two instances at the same time. */
    boolean isSingleInstance();

    /** Returns a copy with this number of instances. */
    RunSpec withInstances(int count);

    /** Returns a copy with this role. */
    RunSpec withRole(String other);

    /** Returns a copy with these times. */
    RunSpec withVersion(Instant madeAt, VersionInfo info);

    /** The number of characters of all its texts, which is limited to keep records in the log small. */
    long size();

    /** Whether the other definition differs only in the number of instances, its autoscaling and the times. */
    boolean hasSameConfigAs(RunSpec other);
}
