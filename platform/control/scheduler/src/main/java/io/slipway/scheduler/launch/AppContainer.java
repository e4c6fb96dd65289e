package io.slipway.scheduler.launch;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.Network;
import io.slipway.marathonapi.PortRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Volume;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.ContainerInfo.Mount;
import io.slipway.mesosapi.ContainerInfo.Source;
import io.slipway.scheduler.instance.VolumeNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The container for the tasks of an app with an image, and the parts that pods share with it. Pure. */
final class AppContainer {
    private static final String DVDI = "dvdi/";

    private AppContainer() {}

    /**
     * Null for a plain process.
     *
     * @param hostPorts in the order of the app's ports; -1 for a port without one
     */
    static @Nullable ContainerInfo of(AppDefinition app, List<Integer> hostPorts, Map<String, String> digests) {
        Container container = app.container();
        Container.Docker docker = container == null ? null : container.docker();
        if (container == null || docker == null) {
            return ofProcess(
                    app, app.networks(), hostPorts, container == null ? List.of() : mounts(container.volumes()));
        }
        return new ContainerInfo(
                container.type() == Container.Type.DOCKER ? ContainerInfo.Type.DOCKER : ContainerInfo.Type.MESOS,
                image(docker.image(), digests),
                docker.forcePullImage() && !digests.containsKey(docker.image()),
                docker.privileged(),
                docker.parameters().stream()
                        .map(parameter -> new ContainerInfo.Parameter(parameter.key(), parameter.value()))
                        .toList(),
                app.usesHostNetwork() ? null : network(app.networks().get(0)),
                portMappings(app, hostPorts),
                mounts(container.volumes()),
                null);
    }

    /** For a task without an image; null if it needs nothing. */
    static @Nullable ContainerInfo ofProcess(
            RunSpec spec, List<Network> networks, List<Integer> hostPorts, List<Mount> mounts) {
        if (spec.usesHostNetwork()) {
            return mounts.isEmpty() ? null : ContainerInfo.of(mounts);
        }
        return ContainerInfo.of(mounts).in(network(networks.get(0)), portMappings(spec, hostPorts));
    }

    /** The image with the digest that its version first ran, if that is known. */
    static String image(String name, Map<String, String> digests) {
        return digests.containsKey(name) ? name + "@" + digests.get(name) : name;
    }

    /** @param network not that of the host */
    static ContainerInfo.Network network(Network network) {
        return network.mode() == Network.Mode.BRIDGE
                ? new ContainerInfo.Network(ContainerInfo.Network.Mode.BRIDGE, null)
                : new ContainerInfo.Network(ContainerInfo.Network.Mode.USER, network.name());
    }

    static List<ContainerInfo.PortMapping> portMappings(RunSpec app, List<Integer> hostPorts) {
        List<ContainerInfo.PortMapping> mappings = new ArrayList<>();
        List<PortRequest> requests = app.portRequests();
        for (int i = 0; i < requests.size(); i++) {
            Integer inside = requests.get(i).containerPort();
            int host = hostPorts.get(i);
            if (inside != null && host > 0) {
                for (String protocol : requests.get(i).protocol().split(",")) {
                    mappings.add(new ContainerInfo.PortMapping(host, inside == 0 ? host : inside, protocol));
                }
            }
        }
        return mappings;
    }

    /** Persistent volumes and secrets with relative paths are in the sandbox already. */
    private static List<Mount> mounts(List<Volume> volumes) {
        List<Mount> mounts = new ArrayList<>();
        for (Volume volume : volumes) {
            String path = volume.containerPath();
            if (volume instanceof Volume.Host host) {
                mounts.add(new Mount(path, host.readOnly(), new Source.HostPath(host.hostPath())));
            } else if (volume instanceof Volume.Persistent kept && kept.absolute()) {
                mounts.add(new Mount(path, false, new Source.HostPath(VolumeNames.link(path))));
            } else if (volume instanceof Volume.External external) {
                mounts.add(new Mount(path, external.readOnly(), source(external)));
            } else if (volume instanceof Volume.Secret && path.startsWith("/")) {
                mounts.add(new Mount(path, true, new Source.HostPath(secretFile(path))));
            }
        }
        return mounts;
    }

    /** Where the sandbox has the file of a secret that the container sees at {@code containerPath}. */
    static String secretFile(String containerPath) {
        return containerPath.startsWith("/") ? ".secrets" + containerPath : containerPath;
    }

    private static Source source(Volume.External volume) {
        Map<String, String> options = new HashMap<>();
        volume.options()
                .forEach((name, value) ->
                        options.put(name.startsWith(DVDI) ? name.substring(DVDI.length()) : name, value));
        String driver = Objects.requireNonNullElse(options.remove("driver"), "");
        if (volume.size() != null && !driver.equals("local")) { // which refuses it on most file systems
            options.put("size", String.valueOf(volume.size()));
        }
        return new Source.EngineVolume(driver, Objects.requireNonNullElse(volume.name(), ""), options);
    }
}
