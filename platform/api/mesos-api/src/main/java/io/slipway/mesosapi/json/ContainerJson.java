package io.slipway.mesosapi.json;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.ContainerInfo.Mount;
import io.slipway.mesosapi.ContainerInfo.Network;
import io.slipway.mesosapi.ContainerInfo.Source;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * {@code ContainerInfo}. Its volumes with secrets are read and written by {@link SecretJson}, because they belong to
 * the command here.
 */
final class ContainerJson {
    private static final Set<String> FIELDS =
            Set.of("type", "volumes", "hostname", "docker", "mesos", "network_infos", "tty_info", "linux_info");

    /** The name by which Marathon asks Mesos' own containerizer for a bridge. */
    private static final String BRIDGE = "mesos-bridge";

    private ContainerJson() {}

    /** The fields of a container, without secrets. */
    static void write(ContainerInfo container, ObjectNode object) {
        object.put("type", container.type().name());
        if (container.hostname() != null) {
            object.put("hostname", container.hostname());
        }
        Network network = container.network();
        boolean ofMesos = container.type() == ContainerInfo.Type.MESOS;
        if (network != null && (network.name() != null || (ofMesos && network.mode() == Network.Mode.BRIDGE))) {
            ObjectNode info = object.putArray("network_infos").addObject();
            info.put("name", network.name() == null ? BRIDGE : network.name());
            if (ofMesos) {
                writePorts(container, info);
            }
        }
        if (container.type() == ContainerInfo.Type.DOCKER) {
            writeDocker(container, object.putObject("docker"));
        } else if (container.image() != null) {
            ObjectNode image = object.putObject("mesos").putObject("image");
            image.put("type", "DOCKER").put("cached", !container.forcePull());
            image.putObject("docker").put("name", container.image());
        }
        container.mounts().forEach(mount -> object.withArray("volumes").add(mount(mount)));
    }

    private static void writeDocker(ContainerInfo container, ObjectNode docker) {
        docker.put("image", container.image());
        docker.put("force_pull_image", container.forcePull());
        docker.put("privileged", container.privileged());
        if (container.network() != null) {
            docker.put("network", container.network().mode().name());
        }
        writePorts(container, docker);
        if (!container.parameters().isEmpty()) {
            docker.set(
                    "parameters",
                    Json.array(
                            container.parameters(),
                            parameter -> CommonJson.object()
                                    .put("key", parameter.key())
                                    .put("value", parameter.value())));
        }
    }

    private static void writePorts(ContainerInfo container, ObjectNode holder) {
        if (!container.portMappings().isEmpty()) {
            holder.set(
                    "port_mappings",
                    Json.array(
                            container.portMappings(),
                            mapping -> CommonJson.object()
                                    .put("host_port", mapping.hostPort())
                                    .put("container_port", mapping.containerPort())
                                    .put("protocol", mapping.protocol())));
        }
    }

    private static ObjectNode mount(Mount mount) {
        ObjectNode volume = CommonJson.object().put("mode", mount.readOnly() ? "RO" : "RW");
        volume.put("container_path", mount.containerPath());
        if (mount.source() instanceof Source.HostPath host) {
            return volume.put("host_path", host.path());
        }
        ObjectNode source = volume.putObject("source");
        if (mount.source() instanceof Source.GroupFolder shared) {
            ObjectNode folder = source.put("type", "SANDBOX_PATH")
                    .putObject("sandbox_path")
                    .put("type", "PARENT")
                    .put("path", shared.path());
            if (shared.volume() != null) {
                // Another type, which agents that would take it for an ordinary folder refuse.
                folder.put("type", "PERSISTENT")
                        .put("persistence_id", shared.volume())
                        .put("disk", shared.disk());
            }
        } else if (mount.source() instanceof Source.Named kept) {
            source.put("type", "NAMED").set("named", JsonCodec.PLAIN.tree(kept));
        } else if (mount.source() instanceof Source.EngineVolume named) {
            ObjectNode engine = source.put("type", "DOCKER_VOLUME").putObject("docker_volume");
            engine.put("driver", named.driver()).put("name", named.name());
            engine.putObject("driver_options")
                    .set(
                            "parameter",
                            Json.array(
                                    new TreeMap<>(named.options()).entrySet(),
                                    option -> CommonJson.object()
                                            .put("key", option.getKey())
                                            .put("value", option.getValue())));
        } else {
            throw new IllegalStateException("unknown source " + mount.source());
        }
        return volume;
    }

    /** Returns null if there are only secrets. */
    static @Nullable ContainerInfo read(JsonPart part) {
        part.json().fieldNames().forEachRemaining(name -> {
            if (!FIELDS.contains(name)) {
                throw part.wrong("'" + name + "' is not supported");
            }
        });
        ContainerInfo.Type type = part.get("type").choice(ContainerInfo.Type.class);
        List<Mount> mounts = part.list("volumes", volume -> volume).stream()
                .filter(volume -> !SecretJson.isSecretVolume(volume))
                .map(ContainerJson::readMount)
                .toList();
        String network = part.list("network_infos", info -> info.maybe("name", JsonPart::text)).stream()
                .filter(name -> name != null)
                .findFirst()
                .orElse(null);
        String hostname = part.maybe("hostname", JsonPart::text);
        if (type == ContainerInfo.Type.DOCKER) {
            return readDocker(part.get("docker"), network, mounts, hostname);
        }
        JsonPart mesos = part.find("mesos");
        JsonPart image = mesos == null ? null : mesos.find("image");
        if (image == null && mounts.isEmpty() && network == null && hostname == null) {
            return null;
        }
        return new ContainerInfo(
                type,
                image == null ? null : image.get("docker").get("name").text(),
                image != null && !image.get("cached", JsonPart::bool, true),
                false,
                List.of(),
                network == null ? null : mesosNetwork(network),
                part.list("network_infos", ContainerJson::readPorts).stream()
                        .flatMap(List::stream)
                        .toList(),
                mounts,
                hostname);
    }

    private static Network mesosNetwork(String name) {
        return name.equals(BRIDGE) ? new Network(Network.Mode.BRIDGE, null) : new Network(Network.Mode.USER, name);
    }

    private static List<ContainerInfo.PortMapping> readPorts(JsonPart holder) {
        return holder.list(
                "port_mappings",
                mapping -> new ContainerInfo.PortMapping(
                        mapping.get("host_port").wholeInt(),
                        mapping.get("container_port").wholeInt(),
                        mapping.get("protocol", JsonPart::text, "tcp")));
    }

    private static ContainerInfo readDocker(
            JsonPart docker, @Nullable String network, List<Mount> mounts, @Nullable String hostname) {
        Network.Mode mode = docker.maybe("network", part -> part.choice(Network.Mode.class));
        return new ContainerInfo(
                ContainerInfo.Type.DOCKER,
                docker.get("image").text(),
                docker.get("force_pull_image", JsonPart::bool, false),
                docker.get("privileged", JsonPart::bool, false),
                docker.list(
                        "parameters",
                        parameter -> new ContainerInfo.Parameter(
                                parameter.get("key").text(),
                                parameter.get("value").text())),
                mode == null && network == null ? null : new Network(mode == null ? Network.Mode.USER : mode, network),
                readPorts(docker),
                mounts,
                hostname);
    }

    private static Mount readMount(JsonPart volume) {
        String path = volume.get("container_path").text();
        boolean readOnly = volume.get("mode", JsonPart::text, "RW").equals("RO");
        String host = volume.maybe("host_path", JsonPart::text);
        return new Mount(path, readOnly, host == null ? readSource(volume.get("source")) : new Source.HostPath(host));
    }

    private static Source readSource(JsonPart source) {
        String type = source.get("type").text();
        switch (type) {
            case "HOST_PATH":
                return new Source.HostPath(source.get("host_path").get("path").text());
            case "SANDBOX_PATH":
                JsonPart folder = source.get("sandbox_path");
                if (folder.find("persistence_id") != null) {
                    return new Source.GroupFolder(
                            folder.get("path").text(),
                            folder.get("persistence_id").text(),
                            folder.maybe("disk", JsonPart::text));
                }
                if (!folder.get("type", JsonPart::text, "PARENT").equals("PARENT")) {
                    throw folder.wrong("type must be PARENT: a task always has its own sandbox");
                }
                return new Source.GroupFolder(folder.get("path").text());
            case "NAMED":
                return named(source.get("named"));
            case "DOCKER_VOLUME":
                JsonPart volume = source.get("docker_volume");
                Map<String, String> options = new LinkedHashMap<>();
                volume.get("driver_options", found -> found.list("parameter", one -> one), List.<JsonPart>of())
                        .forEach(option -> options.put(
                                option.get("key").text(), option.get("value").text()));
                return new Source.EngineVolume(
                        volume.get("driver", JsonPart::text, ""),
                        volume.get("name").text(),
                        options);
            default:
                throw source.wrong("type '" + type + "' is not one of HOST_PATH, SANDBOX_PATH, DOCKER_VOLUME, SECRET");
        }
    }

    private static Source named(JsonPart volume) {
        return new Source.Named(
                volume.get("name").text(),
                volume.get("owner").text(),
                volume.get("id").text(),
                volume.get("sizeMb").whole(),
                volume.maybe("disk", JsonPart::text),
                volume.maybe("engine", JsonPart::text),
                volume.get("exclusive").bool());
    }
}
