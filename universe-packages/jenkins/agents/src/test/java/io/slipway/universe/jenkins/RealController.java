package io.slipway.universe.jenkins;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.OfferId;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.universe.framework.Sharing;
import io.slipway.universe.jenkins.controller.AgentProgram;
import io.slipway.universe.jenkins.controller.ControllerClient;
import io.slipway.universe.jenkins.controller.ControllerType;
import io.slipway.universe.jenkins.pool.PendingAgent;
import io.slipway.universe.jenkins.pool.PlaceholderNodes;
import io.slipway.universe.jenkins.pool.Template;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Hudson 3.3.2 with its own agents, installed from its package. */
final class RealController {
    private static final String FORM = "application/x-www-form-urlencoded";

    private final URI address;
    private final String token;
    private final HttpTransport http;
    private final ControllerClient client;

    /** A build. */
    record Build(int number, long beganMs, long endedMs, String node) {}

    private RealController(URI address, String token) {
        this.address = address;
        this.token = token;
        this.http = new NetworkTransport(address);
        this.client = new ControllerClient(
                address, http, ControllerType.HUDSON, "admin", token, false, new PlaceholderNodes("", List.of()));
    }

    /** Installs it and waits until it serves. */
    static RealController on(BenchmarkCluster cluster) throws Exception {
        cluster.run("", "package", "install", "hudson", "--wait");
        JsonNode task = cluster.get("/v2/apps/hudson/tasks").path("tasks").path(0);
        return new RealController(
                URI.create("http://" + task.path("host").asText() + ":"
                        + task.path("ports").path(0).asInt() + "/service/hudson"),
                cluster.run("", "secret", "get", "hudson/pool-token"));
    }

    /** Creates a job that does nothing, on nodes with a label. */
    void job(String name, String label) {
        post(
                "/createItem?name=" + name,
                "application/xml",
                "<project><quietPeriod>0</quietPeriod><assignedNode>" + label
                        + "</assignedNode><canRoam>false</canRoam>"
                        + "<builders><hudson.tasks.Shell><command>true</command></hudson.tasks.Shell></builders>"
                        + "</project>");
    }

    void build(String job) {
        post("/job/" + job + "/build?delay=0sec", FORM, "");
    }

    /** Waits for the end of a job's build. */
    Build built(String job, int number) throws Exception {
        return BenchmarkCluster.await("build " + job + " #" + number, () -> {
            HttpResponse.Full answer = http.send(HttpRequest.of(
                            "GET",
                            "/job/" + job + "/" + number + "/api/json?tree=building,duration,timestamp,builtOn",
                            authorized("application/json"),
                            new byte[0]))
                    .join();
            JsonNode json = answer.status() == 200 ? BenchmarkCluster.JSON.readTree(answer.body()) : null;
            if (json == null || json.path("building").asBoolean(true)) {
                return null;
            }
            long began = json.path("timestamp").asLong();
            return new Build(
                    number,
                    began,
                    began + json.path("duration").asLong(),
                    json.path("builtOn").asText());
        });
    }

    /**
     * Starts an agent like the pool, but directly, for an existing node and a waiting build.
     *
     * @return the time from the start of its process until the build starts
     */
    Duration runAgent(Path folder, String job, int number) throws Exception {
        String node = job + number;
        Template template = new Template(
                job,
                Set.of(),
                new Template.Size(1, 512, 0),
                Template.Setup.DEFAULT,
                0,
                1,
                Duration.ZERO,
                false,
                1,
                1,
                true,
                Sharing.NONE);
        client.create(node, template).join();
        AgentProgram program = client.program(node);
        Files.createDirectories(folder);
        Files.writeString(folder.resolve(".credential"), client.credential(node).join());
        Files.write(
                folder.resolve(program.jar()),
                http.send(HttpRequest.get("/jnlpJars/" + program.jar())).join().body());
        build(job);
        String command = new AgentTasks("", "", "")
                .task(new PendingAgent(node, "", template, Instant.EPOCH), offer(), Resources.EMPTY, program, "", 0)
                .command()
                .value();
        long begin = System.currentTimeMillis();
        Process agent = new ProcessBuilder("/bin/sh", "-c", command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        try {
            return Duration.ofMillis(built(job, number).beganMs() - begin);
        } finally {
            client.delete(node).join();
            agent.destroy();
            if (!agent.waitFor(10, TimeUnit.SECONDS)) {
                agent.destroyForcibly();
            }
        }
    }

    private static Offer offer() {
        return new Offer(
                new OfferId("o"),
                new FrameworkId("f"),
                new AgentId("a"),
                "host",
                "jenkins",
                Resources.EMPTY,
                Attributes.parse("jdk:{17,21}"));
    }

    private void post(String path, String type, String body) {
        HttpResponse.Full answer = http.send(
                        HttpRequest.of("POST", path, authorized(type), body.getBytes(StandardCharsets.UTF_8)))
                .join();
        if (answer.status() >= 400) {
            throw new IllegalStateException(address + path + ": " + answer.status() + " " + answer.text());
        }
    }

    private Headers authorized(String type) {
        return Headers.of(
                "Content-Type",
                type,
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString(("admin:" + token).getBytes(StandardCharsets.UTF_8)));
    }
}
