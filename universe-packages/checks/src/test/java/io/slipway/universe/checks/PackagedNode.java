package io.slipway.universe.checks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.artifacts.FetchItem;
import io.slipway.artifacts.FetchListener;
import io.slipway.artifacts.FetchRequest;
import io.slipway.artifacts.Fetcher;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.marathonapi.JdkRange;
import io.slipway.testing.Java17;
import io.slipway.testing.JavaOptions;
import io.slipway.testing.Ports;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/**
 * One instance of a rendered app, run as on an agent: with fetched artefacts, the environment and ports of a task, and
 * the app's health check. Not thread-safe.
 */
final class PackagedNode implements AutoCloseable {
    /** The value of all secrets that a test has not stored. */
    static final String SECRET = "key-1:secret";

    private static final JsonMapper JSON = new JsonMapper();

    private final ObjectNode app;
    private final int index;
    private final String host;
    private final Path sandbox;
    private final URI frontDoor;
    private final Map<String, Integer> ports = new LinkedHashMap<>();
    private volatile Process process;
    private volatile boolean healthy;
    private volatile boolean stopping;

    PackagedNode(ObjectNode app, int index, Path sandbox, URI frontDoor) throws IOException {
        this.app = app;
        this.index = index;
        // Two hosts, so that the third node of a cluster shares one.
        this.host = "127.0.0." + (1 + index % 2);
        this.sandbox = Files.createDirectories(sandbox);
        this.frontDoor = frontDoor;
        for (JsonNode port : app.path("portDefinitions")) {
            ports.put(port.path("name").asText(), Ports.free());
        }
    }

    PackagedNode replacement() throws IOException {
        return new PackagedNode(app, index, sandbox.resolveSibling(sandbox.getFileName() + "-replacement"), frontDoor);
    }

    ObjectNode app() {
        return app;
    }

    String appId() {
        String id = app.path("id").asText();
        return id.startsWith("/") ? id : "/" + id;
    }

    Path sandbox() {
        return sandbox;
    }

    int index() {
        return index;
    }

    String host() {
        return host;
    }

    int port(String name) {
        return ports.get(name);
    }

    String endpoint(String name) {
        return host + ":" + port(name);
    }

    /** Adds this instance's task as the scheduler would report it. */
    void addTask(ArrayNode tasks) {
        Process running = process;
        if (running == null || !running.isAlive()) {
            return;
        }
        ObjectNode task = tasks.addObject()
                .put("id", "task-" + index)
                .put("host", host)
                .put("state", stopping ? "TASK_KILLING" : "TASK_RUNNING")
                .put("instanceIndex", index);
        ArrayNode numbers = task.putArray("ports");
        ports.values().forEach(numbers::add);
        task.putArray("healthCheckResults").addObject().put("alive", healthy);
    }

    /**
     * Fetches the artefacts at the first call, and starts the process.
     *
     * @param secrets the value of a secret by its path
     */
    void start(Fetcher fetcher, UnaryOperator<String> secrets) throws IOException {
        if (process == null) {
            List<FetchItem> items = new ArrayList<>();
            for (JsonNode each : app.path("fetch")) {
                items.add(new FetchItem(
                        each.path("uri").asText(),
                        false,
                        true,
                        false,
                        each.path("destPath").asText(),
                        null));
            }
            fetcher.fetch(
                    new FetchRequest(items, sandbox, frontDoor.resolve("/package/locks/")),
                    FetchListener.SILENT,
                    new Cancellation());
            // An agent mounts the persistent volume there.
            Files.createDirectories(sandbox.resolve("data"));
        }
        healthy = false;
        stopping = false;
        ProcessBuilder builder =
                new ProcessBuilder("/bin/sh", "-c", app.path("cmd").asText());
        Map<String, String> environment = builder.environment();
        environment.put("JAVA_TOOL_OPTIONS", JavaOptions.text());
        app.path("env")
                .properties()
                .forEach(each -> environment.put(
                        each.getKey(),
                        each.getValue().isObject()
                                ? secrets.apply(app.path("secrets")
                                        .path(each.getValue().path("secret").asText())
                                        .path("source")
                                        .asText())
                                : each.getValue().asText()));
        environment.put("MARATHON_APP_ID", appId());
        environment.put("HOST", host);
        environment.put("SLIPWAY_URL", frontDoor.toString());
        environment.put("SLIPWAY_INSTANCE_INDEX", Integer.toString(index));
        environment.put("PATH", javaHome().resolve("bin") + ":" + environment.getOrDefault("PATH", "/usr/bin:/bin"));
        ports.forEach((name, port) -> environment.put("PORT_" + name.toUpperCase(), Integer.toString(port)));
        process = builder.directory(sandbox.toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(sandbox.resolve("log").toFile()))
                .start();
    }

    private Path javaHome() {
        boolean fits = JdkRange.parse(app.at("/labels/SLIPWAY_JDK").asText("17-"))
                .contains(Runtime.version().feature());
        return fits ? Path.of(System.getProperty("java.home")) : Java17.home();
    }

    /** Waits until the app's own health check succeeds. */
    void awaitHealthy() throws Exception {
        JsonNode check = app.path("healthChecks").get(0);
        int port = new ArrayList<>(ports.values()).get(check.path("portIndex").asInt());
        URI uri = URI.create("http://" + host + ":" + port + check.path("path").asText());
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(8);
        while (!answers(uri)) {
            if (process.waitFor(500, TimeUnit.MILLISECONDS)) {
                throw new AssertionError("exit code " + process.exitValue() + ":\n" + tail());
            }
            if (System.nanoTime() > end) {
                throw new TimeoutException("not healthy:\n" + tail());
            }
        }
        healthy = true;
    }

    private static boolean answers(URI uri) {
        try {
            HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
            connection.setConnectTimeout(15_000);
            connection.setReadTimeout(15_000);
            return connection.getResponseCode() < 400;
        } catch (IOException e) {
            return false;
        }
    }

    /** Starts the operation of a recorded step and waits for its end. */
    String run(String step) throws Exception {
        HttpClient client = HttpClient.newHttpClient();
        URI operations = URI.create("http://" + endpoint("health") + "/operations");
        HttpRequest start = HttpRequest.newBuilder(operations)
                .POST(HttpRequest.BodyPublishers.ofString("{\"step\":\"" + step + "\"}"))
                .build();
        HttpResponse<String> answer = client.send(start, HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() != 202) {
            throw new AssertionError(answer.statusCode() + " " + answer.body());
        }
        HttpRequest state =
                HttpRequest.newBuilder(URI.create(operations + "/" + step)).build();
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(4);
        while (System.nanoTime() < end) {
            JsonNode run = JSON.readTree(
                    client.send(state, HttpResponse.BodyHandlers.ofString()).body());
            String status = run.path("status").asText();
            if (!status.equals("RUNNING")) {
                return (status.equals("COMPLETE") ? "" : status + ": ")
                        + run.path("result").asText();
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
        }
        throw new TimeoutException(step + " still runs:\n" + tail());
    }

    String log() throws IOException {
        return Files.readString(sandbox.resolve("log"));
    }

    private String tail() throws IOException {
        List<String> lines = Files.readAllLines(sandbox.resolve("log"));
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 40), lines.size()));
    }

    /** Kills the process like {@code kill -9}. */
    void kill() throws InterruptedException {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().waitFor();
        healthy = false;
    }

    /** Sends SIGTERM and returns the exit code. */
    int stop() throws Exception {
        stopping = true;
        process.destroy();
        healthy = false;
        return exit();
    }

    /** Waits for the exit code. */
    int exit() throws Exception {
        if (!process.waitFor(3, TimeUnit.MINUTES)) {
            throw new TimeoutException("still running:\n" + tail());
        }
        return process.exitValue();
    }

    @Override
    public void close() {
        if (process != null) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
