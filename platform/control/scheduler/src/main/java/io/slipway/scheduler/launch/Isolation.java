package io.slipway.scheduler.launch;

import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.Network;
import io.slipway.marathonapi.template.ContainerTemplate;
import io.slipway.marathonapi.template.MountTemplate;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.ContainerInfo.Mount;
import io.slipway.mesosapi.ContainerInfo.Source;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.scheduler.instance.VolumeNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Converts the image, the network and the mounts of a container to Mesos' {@link ContainerInfo}. Pure.
 *
 * @param digests of the images that this version has run, so that its tasks run the same ones
 */
record Isolation(TaskTemplate template, ContainerTemplate container, Map<String, String> digests) {
    /**
     * Returns null for a plain process.
     *
     * @param ports those of the whole instance: each task of a group maps all, since any may be the first to start
     */
    @Nullable
    ContainerInfo of(TaskSpec spec, List<TaskPort> ports) {
        Container.Docker image = container.image();
        ContainerInfo.Network network = network();
        List<Mount> mounts = new ArrayList<>();
        for (MountTemplate mount : container.mounts()) {
            Source source = source(mount, spec);
            if (source != null) {
                mounts.add(new Mount(mount.path(), mount.readOnly(), source));
            }
        }
        if (image == null && network == null) {
            return mounts.isEmpty() ? null : ContainerInfo.of(mounts);
        }
        List<ContainerInfo.PortMapping> mappings =
                ports.stream().flatMap(TaskPort::mappings).toList();
        if (image == null) {
            return ContainerInfo.of(mounts).in(Objects.requireNonNull(network), mappings);
        }
        String digest = digests.get(image.image());
        return new ContainerInfo(
                container.engine() == Container.Type.DOCKER ? ContainerInfo.Type.DOCKER : ContainerInfo.Type.MESOS,
                digest == null ? image.image() : image.image() + "@" + digest,
                image.forcePullImage() && digest == null,
                image.privileged(),
                image.parameters().stream()
                        .map(parameter -> new ContainerInfo.Parameter(parameter.key(), parameter.value()))
                        .toList(),
                network,
                mappings,
                mounts,
                null);
    }

    private ContainerInfo.@Nullable Network network() {
        if (template.spec().usesHostNetwork()) {
            return null;
        }
        Network network = template.spec().networks().get(0);
        return network.mode() == Network.Mode.BRIDGE
                ? new ContainerInfo.Network(ContainerInfo.Network.Mode.BRIDGE, null)
                : new ContainerInfo.Network(ContainerInfo.Network.Mode.USER, network.name());
    }

    /** Returns null for persistent volumes and secrets with relative paths, which are in the sandbox already. */
    private static @Nullable Source source(MountTemplate mount, TaskSpec spec) {
        MountTemplate.Source source = mount.source();
        if (source instanceof MountTemplate.Named) {
            return null; // DataAccess knows where it is
        }
        if (source instanceof MountTemplate.Host host) {
            return new Source.HostPath(host.path());
        }
        if (source instanceof MountTemplate.External external) {
            return new Source.EngineVolume(external.driver(), external.name(), external.options());
        }
        if (source instanceof MountTemplate.Shared shared) {
            return shared.persistent() ? persistent(shared.name(), spec) : new Source.GroupFolder(shared.name());
        }
        String path = mount.path();
        String inSandbox = source instanceof MountTemplate.Secret ? secretFile(path) : VolumeNames.link(path);
        return path.startsWith("/") ? new Source.HostPath(inSandbox) : null;
    }

    private static Source persistent(String name, TaskSpec spec) {
        PersistentVolume volume = spec.volumes().stream()
                .filter(one -> one.containerPath().equals(name))
                .findFirst()
                .orElseThrow();
        return new Source.GroupFolder(name, volume.persistenceId(), Residence.disk(volume, spec.resources()));
    }

    /** Where the sandbox has the file of a secret that the container sees at {@code containerPath}. */
    static String secretFile(String containerPath) {
        return containerPath.startsWith("/") ? ".secrets" + containerPath : containerPath;
    }
}
