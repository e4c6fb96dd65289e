package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.container.gateway.GatewayProgram;
import io.slipway.agent.container.gateway.Subnet;
import io.slipway.json.Json;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.time.Retry;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The container of a gateway and its network, in the engine. On the engine's own machine it runs this process's Java,
 * so it needs no registry. Blocks.
 *
 * @param name of both
 * @param folder is mounted into it
 * @param virtual whether the engine runs in a virtual machine
 */
record GatewayContainer(Engine engine, String name, Path folder, boolean virtual) {
    /** How the names begin. */
    static final String PREFIX = "slipway-gateway-";

    static final String SOCKET = "cluster.sock";

    private static final String JAVA_IMAGE = "docker.io/library/eclipse-temurin:25.0.5.1_2-jre-noble";
    private static final String INSIDE = "/slipway";
    private static final Duration PULL_LIMIT = Duration.ofMinutes(10);

    static GatewayContainer in(Engine engine, Path folder) throws EngineException {
        boolean virtual = MachinePrograms.isVirtual(engine.info());
        return new GatewayContainer(
                engine, PREFIX + Sha256.of(folder.toString()).substring(0, 8), folder, virtual);
    }

    /**
     * Creates the network if it is missing. Only the engine knows which addresses are free, but it allows fixed ones
     * only in a network whose addresses it was told.
     */
    Subnet provideNetwork() throws EngineException {
        String path = "/networks/" + name;
        ObjectNode request = Json.object()
                .put("Name", name)
                .put("Driver", "bridge")
                .put("Internal", true)
                .put("CheckDuplicate", true);
        if (engine.find(path).isEmpty()) {
            post("/networks/create", request);
        }
        JsonNode found = engine.get(path);
        Subnet subnet = Subnet.parse(found.at("/IPAM/Config/0/Subnet").asText());
        if (!found.path("Labels").has("slipway.gateway")) {
            JsonNode _ = engine.send(Engine.Call.of("DELETE", path));
            request.putObject("Labels").put("slipway.gateway", folder.toString());
            request.withArray("/IPAM/Config")
                    .addObject()
                    .put("Subnet", subnet.toString())
                    .put("IPRange", subnet.containers().toString())
                    .put("Gateway", subnet.engine());
            post("/networks/create", request);
        }
        return subnet;
    }

    /** @param server where the gateway finds the cluster's process */
    void start(Subnet subnet, SocketAddress server) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                virtual ? "java" : javaHome() + "/bin/java",
                "-Xms8m",
                "-Xmx192m",
                "-Xss256k",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "--enable-native-access=ALL-UNNAMED",
                "-Djna.tmpdir=/scratch",
                "-Djava.net.preferIPv4Stack=true",
                "-cp",
                copyProgram(),
                GatewayProgram.class.getName(),
                subnet.toString()));
        command.addAll(
                server instanceof InetSocketAddress port
                        ? List.of("host.docker.internal", String.valueOf(port.getPort()))
                        : List.of(INSIDE + "/" + SOCKET));
        ObjectNode request = Json.object().put("Image", provideImage());
        request.set("Entrypoint", Json.texts(command));
        request.set("HostConfig", hostConfig());
        post("/containers/create?name=" + name, request);
        // With another one after a restart, containers would send to the old one for a while.
        ObjectNode endpoint = Json.object().put("MacAddress", "02:53:00:00:00:02");
        endpoint.putObject("IPAMConfig").put("IPv4Address", subnet.gateway());
        connect(name, endpoint);
        JsonNode _ = engine.send(Engine.Call.of("POST", "/containers/" + name + "/start"));
    }

    private ObjectNode hostConfig() throws IOException {
        ObjectNode host = Json.object()
                .put("NetworkMode", "bridge")
                .put("ReadonlyRootfs", true)
                .put("UsernsMode", "host")
                .put("Init", false)
                .put("PidsLimit", 10_000);
        host.putArray("CapDrop").add("ALL");
        host.putArray("CapAdd").add("NET_ADMIN").add("NET_BIND_SERVICE").add("DAC_OVERRIDE");
        host.putArray("SecurityOpt").add("no-new-privileges").add("label=disable");
        host.putObject("Sysctls").put("net.ipv4.ip_forward", "1"); // in its own namespace
        host.putObject("Tmpfs").put("/scratch", "exec,size=8m");
        ContainerRequest.bind(host, folder.toRealPath(), INSIDE, true);
        if (!virtual) {
            MachinePrograms.addTo(host, javaHome());
        }
        return host;
    }

    private static Path javaHome() throws IOException {
        return Path.of(System.getProperty("java.home")).toRealPath();
    }

    /** A virtual machine may see only the home, and the distribution may be replaced. Returns the class path. */
    private String copyProgram() throws IOException {
        List<String> copies = new ArrayList<>();
        for (Path jar : GatewayProgram.classPath()) {
            String copy = copies.size() + ".jar";
            Files.copy(jar, folder.resolve(copy), StandardCopyOption.REPLACE_EXISTING);
            copies.add(INSIDE + "/" + copy);
        }
        return String.join(":", copies);
    }

    private String provideImage() throws IOException {
        if (!virtual) {
            PauseImage.provide(engine);
            return PauseImage.NAME;
        }
        String given = System.getenv().getOrDefault("SLIPWAY_GATEWAY_IMAGE", "");
        // Without a tag, the engine would pull all of them.
        String image = given.isBlank() ? JAVA_IMAGE : given.matches(".*:[^/]+") ? given : given + ":latest";
        if (engine.find("/images/" + image + "/json").isEmpty()) {
            long _ = engine.within(
                    PULL_LIMIT,
                    Engine.Call.of("POST", "/images/create?fromImage=" + Engine.encode(image)),
                    new PullProgress()::read);
        }
        return image;
    }

    /** Adds the network to those of a container. */
    void connect(String container, ObjectNode endpoint) throws EngineException {
        post(
                "/networks/" + name + "/connect",
                Json.object().put("Container", container).set("EndpointConfig", endpoint));
    }

    /** Podman answers some requests with plain text. */
    private void post(String path, JsonNode request) throws EngineException {
        byte[] _ = engine.within(Engine.TIMEOUT, Engine.Call.post(path, request), InputStream::readAllBytes);
    }

    boolean runs() throws EngineException {
        return engine.find("/containers/" + name + "/json")
                .filter(found -> found.at("/State/Running").asBoolean())
                .isPresent();
    }

    /** Removes the container and the network, unless containers with one of these labels still run. */
    boolean removeUnlessUsedBy(Set<String> agents, boolean tasksStopped) throws EngineException {
        JsonNode running =
                engine.within(Duration.ofSeconds(10), Engine.Call.of("GET", "/containers/json"), Engine::json);
        for (JsonNode one : running) {
            if (agents.contains(
                    one.path("Labels").path(ContainerRequest.AGENT_LABEL).asText())) {
                if (!tasksStopped || one.path("Labels").has("MESOS_TASK_ID")) {
                    return false;
                }
                // The holder of a network, whose removal may have begun.
                boolean _ = Retry.every(Duration.ofMillis(500))
                        .attempts(20)
                        .call(
                                () -> {
                                    engine.remove(one.path("Id").asText());
                                    return true;
                                },
                                any -> true);
            }
        }
        engine.remove(name);
        JsonNode _ = engine.send(Engine.Call.of("DELETE", "/networks/" + name));
        return true;
    }
}
