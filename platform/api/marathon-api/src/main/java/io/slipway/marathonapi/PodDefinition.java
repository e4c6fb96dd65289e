package io.slipway.marathonapi;

import io.slipway.resources.Resources;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A complete pod definition: containers that start and stop together on one agent and share its network and volumes.
 *
 * @param id absolute path
 * @param labels labels in the order of the definition
 * @param user operating system user of containers without one
 * @param environment environment variables of all containers
 * @param containers at least one
 * @param volumes folders that containers can mount
 * @param networks at least one
 * @param secrets sources of secrets by name
 * @param instances number of instances
 * @param constraints where instances may be placed
 * @param acceptedResourceRoles roles whose resources it accepts; null for the default
 * @param backoff delays after failures
 * @param upgradeStrategy how deployments replace instances
 * @param killSelection which instances are stopped first when it is scaled down
 * @param unreachableStrategy what happens to instances on unreachable agents
 * @param executorResources resources of each instance in addition to its containers
 * @param role the role that its resources are allocated to
 * @param shared the settings for all its containers together
 * @param scheduling what Slipway adds to its scheduling
 * @param autoscale how its number of instances follows its load
 * @param dependencies apps, pods and groups that are deployed before it
 * @param version when this definition was created
 * @param versionInfo times of the last changes
 * @see <a href="https://mesosphere.github.io/marathon/docs/pods.html">Marathon: pods</a>
 */
public record PodDefinition(
        PathId id,
        Map<String, String> labels,
        @Nullable String user,
        Map<String, EnvValue> environment,
        List<PodContainer> containers,
        List<PodVolume> volumes,
        List<Network> networks,
        Map<String, String> secrets,
        int instances,
        List<Constraint> constraints,
        @Nullable List<String> acceptedResourceRoles,
        BackoffStrategy backoff,
        UpgradeStrategy upgradeStrategy,
        KillSelection killSelection,
        UnreachableStrategy unreachableStrategy,
        ExecutorResources executorResources,
        String role,
        Shared shared,
        Scheduling scheduling,

        @Nullable Autoscale autoscale,

        List<PathId> dependencies,
        Instant version,
        VersionInfo versionInfo)
        implements RunSpec {
    /** Copies the collections. */
    public PodDefinition {
        labels = Copies.of(labels);
        environment = Copies.of(environment);
        containers = List.copyOf(containers);
        volumes = List.copyOf(volumes);
        networks = List.copyOf(networks);
        dependencies = List.copyOf(dependencies);
        secrets = Copies.of(secrets);
        constraints = List.copyOf(constraints);
        acceptedResourceRoles = acceptedResourceRoles == null ? null : List.copyOf(acceptedResourceRoles);
    }

    /**
     * The settings for all containers together.
     *
     * @param linuxInfo the IPC namespace that containers can share, and their seccomp profile unless they have their
     *     own
     * @param legacySharedCgroups whether each container may use the memory and CPUs of the whole pod
     */
    public record Shared(
            Container.@Nullable LinuxInfo linuxInfo,
            @Nullable Boolean legacySharedCgroups) {}

    /** A volume that the containers of an instance can mount. */
    public sealed interface PodVolume {
        /** Its name, for {@link PodContainer.Mount}. */
        String name();

        /** A folder that is empty when the instance starts and is deleted with it. */
        record Ephemeral(String name) implements PodVolume {}

        /** A folder of the host. */
        record Host(String name, String path) implements PodVolume {}

        /** A folder that is kept when the instance ends. Its container path is its name. */
        record Persistent(Volume.Persistent volume) implements PodVolume {
            @Override
            public String name() {
                return volume.containerPath();
            }
        }

        /** A volume that has a name in a group. */
        record Named(String name, NamedVolume volume) implements PodVolume {}

        /** A file with a secret. */
        record Secret(String name, String secret) implements PodVolume {}
    }

    /** Resources of all containers, the executor and the persistent volumes. */
    @Override
    public Resources resources() {
        Resources all = executorResources.resources();
        for (PodContainer container : containers) {
            all = all.plus(container.resources());
        }
        for (Volume.Persistent volume : persistentVolumes()) {
            all = all.plus(Resources.scalar(Resources.DISK, (double) volume.size()));
        }
        return all;
    }

    /** The endpoints of all containers, in their order. */
    @Override
    public List<PortRequest> portRequests() {
        List<PortRequest> requests = new ArrayList<>();
        boolean host = usesHostNetwork();
        containers.forEach(
                container -> container.endpoints().forEach(endpoint -> requests.add(endpoint.request(host))));
        return requests;
    }

    @Override
    public List<String> images() {
        List<String> images = new ArrayList<>();
        for (PodContainer container : containers) {
            PodContainer.Image image = container.image();
            if (image != null) {
                images.add(image.id());
            }
        }
        return images;
    }

    @Override
    public List<ConfigFile> files() {
        return containers.stream()
                .flatMap(container -> container.options().added().files().stream())
                .toList();
    }

    @Override
    public List<Integer> httpPortIndexes() {
        List<@Nullable String> names = new ArrayList<>();
        portRequests().forEach(port -> names.add(port.name()));
        return containers.stream()
                .flatMap(container -> Stream.ofNullable(container.healthCheck()))
                .filter(check -> check.protocol() != null && check.protocol() != PodContainer.HealthCheck.Protocol.TCP)
                .map(check -> names.indexOf(check.endpoint()))
                .toList();
    }

    @Override
    public double cpus() {
        return containers.stream().mapToDouble(PodContainer::cpus).sum();
    }

    @Override
    public double mem() {
        return containers.stream().mapToDouble(PodContainer::mem).sum();
    }

    @Override
    public PodDefinition withAutoscale(@Nullable Autoscale policy) {
        return with(instances, policy, role, version, versionInfo);
    }

    @Override
    public boolean hasHealthChecks() {
        return containers.stream().anyMatch(container -> container.healthCheck() != null);
    }

    @Override
    public List<Volume.Persistent> persistentVolumes() {
        return volumes.stream()
                .filter(PodVolume.Persistent.class::isInstance)
                .map(volume -> ((PodVolume.Persistent) volume).volume())
                .toList();
    }

    @Override
    public boolean isSingleInstance() {
        return false;
    }

    @Override
    public PodDefinition withInstances(int count) {
        return with(count, autoscale, role, version, versionInfo);
    }

    @Override
    public PodDefinition withVersion(Instant madeAt, VersionInfo info) {
        return with(instances, autoscale, role, madeAt, info);
    }

    @Override
    public PodDefinition withRole(String other) {
        return with(instances, autoscale, other, version, versionInfo);
    }

    private PodDefinition with(
            int count, @Nullable Autoscale policy, String newRole, Instant madeAt, VersionInfo info) {
        return with(labels, count, policy, scheduling, newRole, madeAt, info);
    }

    PodDefinition withLabels(Map<String, String> others) {
        return with(others, instances, autoscale, scheduling, role, version, versionInfo);
    }

    private PodDefinition with(
            Map<String, String> newLabels,
            int count,
            @Nullable Autoscale policy,
            Scheduling rules,
            String newRole,
            Instant madeAt,
            VersionInfo info) {
        return new PodDefinition(
                id,
                newLabels,
                user,
                environment,
                containers,
                volumes,
                networks,
                secrets,
                count,
                constraints,
                acceptedResourceRoles,
                backoff,
                upgradeStrategy,
                killSelection,
                unreachableStrategy,
                executorResources,
                newRole,
                shared,
                rules,
                policy,
                dependencies,
                madeAt,
                info);
    }

    @Override
    public boolean hasSameConfigAs(RunSpec other) {
        return other instanceof PodDefinition pod
                && with(
                                labels,
                                pod.instances,
                                pod.autoscale,
                                scheduling.withBudgetOf(pod.scheduling),
                                role,
                                pod.version,
                                pod.versionInfo)
                        .equals(pod);
    }

    @Override
    public long size() {
        return AppSize.of(PodJson.write(this));
    }

    /** The path on the host, if this is the mount of a host volume. */
    public Optional<String> hostPath(PodContainer.Mount mount) {
        return volumes.stream()
                .flatMap(volume ->
                        volume instanceof PodVolume.Host host && host.name().equals(mount.name())
                                ? Stream.of(host.path())
                                : Stream.empty())
                .findFirst();
    }
}
