package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.container.ContainerLimits;
import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.ImageSpec;
import io.slipway.agent.staging.SharedFolder;
import io.slipway.json.Json;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.ContainerInfo.Mount;
import io.slipway.mesosapi.ContainerInfo.Network;
import io.slipway.mesosapi.ContainerInfo.Source;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * The request that creates a task's container, with the defaults of Mesos: the network of the host, and the sandbox at
 * {@link ImageSpec#SANDBOX}.
 *
 * @param inSandbox the path on the host for one that is relative to the sandbox
 */
record ContainerRequest(
        DockerSettings settings,
        EngineHost machine,
        ContainerSpec spec,
        ImageSpec image,
        Function<String, Path> inSandbox) {
    /** The label with {@link DockerSettings#agent}. */
    static final String AGENT_LABEL = "slipway.agent";

    /** The label with the container's own id. */
    static final String CONTAINER_LABEL = "slipway.container";

    private static final String NOBODY = "65534";

    /** The name of a container in the engine. */
    static String name(ContainerId id) {
        return "slipway-" + id.value();
    }

    /**
     * @param inspected what the engine says about the image
     * @throws IllegalArgumentException for invalid parameters; the message is for users
     */
    ObjectNode json(JsonNode inspected) {
        ContainerInfo container = image.container();
        ObjectNode request = Json.object().put("Image", image.name());
        if (image.entrypoint() != null) {
            request.set("Entrypoint", Json.texts(image.entrypoint()));
        }
        if (!spec.command().isEmpty()) {
            request.set("Cmd", Json.texts(spec.command()));
        }
        ArrayNode variables = request.putArray("Env");
        spec.environment().forEach((name, value) -> variables.add(name + "=" + value));
        if (container.hostname() != null) {
            request.put("Hostname", container.hostname());
        }
        if (container.type() == ContainerInfo.Type.MESOS) {
            if (spec.user() != null) {
                request.put("User", spec.user());
            }
            if (inspected.at("/Config/WorkingDir").asText("").isEmpty()) {
                request.put("WorkingDir", ImageSpec.SANDBOX);
            }
        }
        ObjectNode host = request.putObject("HostConfig").put("Privileged", container.privileged());
        if (image.entrypoint() != null) {
            host.put("Init", true); // the first process only gets the signals that it handles
        }
        if (spec.terminal()) {
            request.put("Tty", true).put("OpenStdin", true);
        }
        KernelSettings.add(image, settings.profiles(), host);
        addLimits(host);
        addNetwork(request);
        addMounts(host);
        Parameters.apply(container.parameters(), request);
        ShellCommand.supervise(request, inspected.path("Config"));
        host.put("Init", host.path("Init").asBoolean()); // whatever the default of the engine is
        complete(request);
        return request;
    }

    /** The request for the container that holds the network of the task's group, see {@link GroupNetworks}. */
    ObjectNode holder(ContainerId id) {
        ObjectNode request = idle(settings, id);
        if (image.container().hostname() != null) {
            request.put("Hostname", image.container().hostname());
        }
        addNetwork(request);
        addNameServers(request.withObject("/HostConfig"));
        KernelSettings.addToHolder(image, request.withObject("/HostConfig"));

        return request;
    }

    /** The request for a container that does nothing. */
    static ObjectNode idle(DockerSettings settings, ContainerId id) {
        ObjectNode request = Json.object().put("Image", PauseImage.NAME);
        request.set("Entrypoint", Json.texts(List.of("/" + PauseImage.PROGRAM)));
        request.put("User", NOBODY).put("StopSignal", "SIGKILL");
        request.withObject("/Labels").put(AGENT_LABEL, settings.agent()).put(CONTAINER_LABEL, id.value());
        return request;
    }

    /** Changes a request to use the namespaces of its holder. Engines refuse ports and a host name with its network. */
    void join(ObjectNode request, String holder) {
        ObjectNode host = request.withObject("/HostConfig");
        if (GroupNetworks.hasOwnNetwork(image)) {
            request.remove(List.of("Hostname", "ExposedPorts"));
            host.put("NetworkMode", "container:" + holder).remove(List.of("PortBindings", "Dns"));
        }
        if (KernelSettings.sharesHolder(image)) {
            host.put("IpcMode", "container:" + holder);
        }
    }

    private void addLimits(ObjectNode host) {
        if (!settings.limits().enforced()) {
            return;
        }
        ContainerLimits limits = spec.limits();
        host.put("CpuShares", Math.max(2, limits.cpuMilli() * 1024 / 1000));
        if (!machine.cgroupParent().isEmpty()) {
            host.put("CgroupParent", machine.cgroupParent());
        }
        host.put("Memory", limits.memoryBytes());
        host.put("PidsLimit", settings.limits().maxProcesses());
        limits.cpuQuotaUs(settings.limits().capCpu()).ifPresent(quota -> putQuota(host, quota));
    }

    /** The request that raises those limits of a container which are set and lower. */
    static ObjectNode raised(JsonNode host, ContainerLimits limits) {
        ObjectNode update = Json.object();
        Map.of(
                        "Memory",
                        limits.memoryBytes(),
                        "MemorySwap",
                        limits.memoryBytes(),
                        "CpuShares",
                        limits.borrowed() ? 0 : limits.cpuMilli() * 1024 / 1000,
                        "CpuQuota",
                        limits.cpuQuotaUs(true).orElse(0))
                .forEach((name, wanted) -> {
                    if (host.path(name).asLong() > 0 && host.path(name).asLong() < wanted) {
                        update.put(name, wanted);
                    }
                });
        return update;
    }

    static void capCpu(ObjectNode host, long cpuMilli) {
        putQuota(host, new ContainerLimits(cpuMilli, 0).cpuQuotaUs(true).orElseThrow());
    }

    private static void putQuota(ObjectNode host, long quotaUs) {
        host.put("CpuPeriod", ContainerLimits.CPU_PERIOD_US).put("CpuQuota", quotaUs);
    }

    private void addNetwork(ObjectNode request) {
        Network network = image.container().network();
        Network.Mode mode = network == null ? Network.Mode.HOST : network.mode();
        boolean named = network != null && mode == Network.Mode.USER && network.name() != null;
        request.withObject("/HostConfig")
                .put(
                        "NetworkMode",
                        network != null && named ? network.name() : mode.name().toLowerCase(Locale.ROOT));
        for (ContainerInfo.PortMapping port : image.container().portMappings()) {
            for (String address : machine.addresses()) {
                publish(
                        request,
                        port.containerPort() + "/" + port.protocol(),
                        address,
                        String.valueOf(port.hostPort()));
            }
        }
    }

    /** @param port in the container, such as {@code 80/tcp} */
    static void publish(ObjectNode request, String port, String address, String hostPort) {
        request.withObject("/ExposedPorts").putObject(port);
        request.withObject("/HostConfig/PortBindings")
                .withArrayProperty(port)
                .addObject()
                .put("HostIp", address)
                .put("HostPort", hostPort);
    }

    private void addMounts(ObjectNode host) {
        bindOwn(host, spec.sandbox(), ImageSpec.SANDBOX, false);
        image.files().forEach((source, file) -> bindOwn(host, source, file.path(), isReadOnlyCopy(file.path())));
        // The sandbox has links to these.
        spec.folders()
                .forEach(folder -> bindOwn(
                        host, folder, folder.toString(), spec.onlyReads(folder) && SharedFolder.isShared(folder)));
        for (Mount mount : image.container().mounts()) {
            String path = mount.containerPath();
            String target = path.startsWith("/") ? path : ImageSpec.SANDBOX + "/" + path;
            if (mount.source() instanceof Source.HostPath source) {
                addHostPath(host, source.path(), target, mount.readOnly());
            } else if (mount.source() instanceof Source.EngineVolume volume) {
                addVolume(host, volume, target, mount.readOnly());
            }
        }
    }

    static void addVolume(ObjectNode host, Source.EngineVolume volume, String target, boolean readOnly) {
        ObjectNode json = mount(host, "volume", volume.name(), target, readOnly);
        if (!volume.driver().isEmpty()) {
            ObjectNode driver = json.withObject("/VolumeOptions/DriverConfig").put("Name", volume.driver());
            volume.options().forEach(driver.putObject("Options")::put);
        }
    }

    /** As in Mesos, a relative path is in the sandbox, or with a volume driver the name of a volume. */
    private void addHostPath(ObjectNode host, String source, String target, boolean readOnly) {
        boolean hasDriver = image.container().parameters().stream()
                .anyMatch(parameter -> parameter.key().equals("volume-driver"));
        if (source.startsWith("/") || (hasDriver && !source.startsWith("."))) {
            // In this form the engine creates a missing folder.
            host.withArrayProperty("Binds").add(source + ":" + target + (readOnly ? ":ro" : ":rw"));
        } else {
            bind(host, inSandbox.apply(source), target, readOnly);
        }
    }

    /**
     * A folder that the agent has created. Only the form with colons can label it, with all in it, for SELinux; the
     * label is the shared one, because other containers of a pod and later tasks use it too.
     */
    private void bindOwn(ObjectNode host, Path source, String target, boolean readOnly) {
        if (machine.selinux() && !(source + target).contains(":")) {
            host.withArrayProperty("Binds").add(source + ":" + target + (readOnly ? ":ro,z" : ":rw,z"));
        } else {
            bind(host, source, target, readOnly);
        }
    }

    static void bind(ObjectNode host, Path source, String target, boolean readOnly) {
        ObjectNode _ = mount(host, "bind", source.toString(), target, readOnly);
    }

    private static ObjectNode mount(ObjectNode host, String type, String source, String target, boolean readOnly) {
        return host.withArrayProperty("Mounts")
                .addObject()
                .put("Type", type)
                .put("Source", source)
                .put("Target", target)
                .put("ReadOnly", readOnly);
    }

    /** The parameter {@code dns} takes precedence. On the host's network a container has the host's resolver. */
    private void addNameServers(ObjectNode host) {
        if (!settings.nameServers().isEmpty()
                && !host.has("Dns")
                && !host.path("NetworkMode").asText().matches("host|none|container:.*")) {
            host.set("Dns", Json.texts(settings.nameServers()));
        }
    }

    /** Below the parent of borrowers its weight only counts among these. Without a parent it gets the lowest. */
    private void yieldToOwners(ObjectNode host) {
        host.put("OomScoreAdj", 1000).remove("OomKillDisable");
        if (!machine.borrowersParent().isEmpty()) {
            host.put("CgroupParent", machine.borrowersParent());
        } else if (settings.limits().enforced()) {
            host.put("CpuShares", 2);
        }
    }

    /** Adds what depends on the parameters, and what they must not change. */
    private void complete(ObjectNode request) {
        request.withObject("/Labels")
                .put(AGENT_LABEL, settings.agent())
                .put(CONTAINER_LABEL, spec.id().value())
                .put("MESOS_TASK_ID", image.task().value());
        ObjectNode host = request.withObject("/HostConfig");
        if (spec.limits().borrowed()) {
            yieldToOwners(host);
        }
        if (host.has("Memory") && !host.has("MemorySwap")) {
            host.set("MemorySwap", host.get("Memory"));
        }
        addNameServers(host);
        if (!host.has("LogConfig")) {
            // The engine keeps the output for the time in which the agent does not run.
            host.putObject("LogConfig")
                    .put("Type", "json-file")
                    .putObject("Config")
                    .put("max-size", "10m")
                    .put("max-file", "2");
        }
        JsonNode endpoint = request.remove(Parameters.ENDPOINT);
        if (endpoint != null) {
            request.withObject("/NetworkingConfig/EndpointsConfig")
                    .set(host.path("NetworkMode").asText(), endpoint);
        }
    }

    /** A Compose file has mounted it for writing, so a write must fail rather than be dropped. */
    private boolean isReadOnlyCopy(String file) {
        return image.container().parameters().stream()
                .filter(one -> one.key().equals("label") && one.value().startsWith("read-only-copy:"))
                .anyMatch(one ->
                        (file + "/").startsWith(one.value().replaceFirst("^read-only-copy:(.*?)/*=true$", "$1/")));
    }
}
