package io.slipway.universe.checks;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** A fake front door for packaged nodes: serves their apps with tasks, secrets, and the lock files of the source tree. */
final class FakeFrontDoor implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String SECRETS = "/secrets/v1/secret/default/";

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<PackagedNode> nodes = new CopyOnWriteArrayList<>();
    private final Map<String, byte[]> lockFiles = new HashMap<>();
    private final Map<String, Integer> targets = new ConcurrentHashMap<>();
    private final Map<String, byte[]> steps = new ConcurrentHashMap<>();
    private final Map<String, String> secrets = new ConcurrentHashMap<>();

    FakeFrontDoor() throws IOException {
        for (PackageSource source : PackageSource.all()) {
            try (Stream<Path> files = Files.list(source.folder())) {
                for (Path file :
                        files.filter(f -> f.toString().endsWith(".lock")).toList()) {
                    byte[] bytes = Files.readAllBytes(file);
                    lockFiles.put(Sha256.of(bytes), bytes);
                }
            }
        }
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/package/locks/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            respond(exchange, lockFiles.get(path.substring(path.lastIndexOf('/') + 1)));
        });
        server.createContext(
                "/v2/apps/",
                exchange ->
                        respond(exchange, app(exchange.getRequestURI().getPath().substring("/v2/apps".length()))));
        server.createContext("/services/v1/steps/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            respond(exchange, steps.get(path.substring(path.lastIndexOf('/') + 1)));
        });
        server.createContext(
                SECRETS,
                exchange -> respond(
                        exchange, secretJson(exchange.getRequestURI().getPath().substring(SECRETS.length()))));
        server.start();
    }

    /** Stores a secret. */
    void secret(String path, String value) {
        secrets.put(path, value);
    }

    /** The value of a secret; the same for all that were not stored. */
    String secret(String path) {
        return secrets.getOrDefault(path, PackagedNode.SECRET);
    }

    private byte[] secretJson(String path) {
        String value = secrets.get(path);
        return value == null
                ? null
                : JSON.createObjectNode().put("value", value).toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Records a step of a plan. Returns its id. */
    String step(PackagedNode node, String operation, Map<String, String> parameters) {
        String id = "step-" + steps.size();
        ObjectNode step = JSON.createObjectNode()
                .put("id", id)
                .put("app", node.appId())
                .put("instance", node.index())
                .put("operation", operation)
                .put("wanted", true);
        ObjectNode values = step.putObject("parameters");
        parameters.forEach(values::put);
        steps.put(id, step.toString().getBytes(StandardCharsets.UTF_8));
        return id;
    }

    private static void respond(HttpExchange exchange, byte[] body) throws IOException {
        try (exchange) {
            if (body == null) {
                exchange.sendResponseHeaders(404, -1);
            } else {
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    private byte[] app(String id) {
        List<PackagedNode> own =
                nodes.stream().filter(node -> node.appId().equals(id)).toList();
        if (own.isEmpty()) {
            return null;
        }
        ObjectNode app = own.get(0).app().deepCopy();
        app.put("id", id)
                .put("instances", targets.getOrDefault(id, app.path("instances").asInt()));
        ArrayNode tasks = app.putArray("tasks");
        own.forEach(node -> node.addTask(tasks));
        return JSON.createObjectNode().<ObjectNode>set("app", app).toString().getBytes(StandardCharsets.UTF_8);
    }

    void scale(String id, int instances) {
        targets.put(id, instances);
    }

    void add(PackagedNode node) {
        nodes.add(node);
    }

    URI uri() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
