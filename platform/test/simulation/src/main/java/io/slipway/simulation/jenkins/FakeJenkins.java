package io.slipway.simulation.jenkins;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.loop.EventLoop;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A fake of current Jenkins: it responds to the pool's requests like Jenkins, runs builds on connected agents, and
 * records every other request as a mistake. Responses are delayed, lost or invalid, depending on {@link #faults}.
 */
public final class FakeJenkins implements HttpTransport {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String TOKEN = "11aa22bb";
    private static final String NODE_TREE =
            "displayName,offline,temporarilyOffline,offlineCause[timestamp],offlineCauseReason,"
                    + "executors[idle,currentExecutable[url]]";
    private static final String QUEUE_TREE =
            "items[id,why,buildable,pending,inQueueSince,buildableStartMilliseconds,task[url,labelExpression]]";

    private final EventLoop loop;
    private final RandomGenerator random;
    private final BiPredicate<String, Set<String>> fits;
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final Set<String> foreign = new HashSet<>();
    private final List<Item> queue = new ArrayList<>();
    /** Requests that a controller does not get from a pool. */
    public final List<String> mistakes = new ArrayList<>();
    /** The builds that have ended. */
    public final List<Build> done = new ArrayList<>();
    /** The builds whose agent disconnected. */
    public final Set<String> lostBuilds = new TreeSet<>();

    /** How many of a thousand responses are lost, repeated or invalid. */
    public int faults;

    /** Whether it is down. */
    public boolean down;

    /** How many requests it got. */
    public long requests;

    private long lastId;

    private static final class Node {
        final Set<String> labels;
        final int executors;
        final boolean exclusive;
        boolean connected;
        boolean temporarilyOffline;
        /** Why a monitor took it offline; empty if none did. */
        String offlineReason = "";

        int started;
        /** Called by a build, which waits for the result before it can end; null for none. */
        @Nullable
        Supplier<CompletableFuture<Boolean>> guard;

        final List<Build> builds = new ArrayList<>();

        Node(Set<String> labels, int executors, boolean exclusive) {
            this.labels = labels;
            this.executors = executors;
            this.exclusive = exclusive;
        }
    }

    /**
     * A build in the queue.
     *
     * @param pipeline whether it is a step of a pipeline: the API only has its label in a message
     */
    public record Item(long id, String job, String label, Duration duration, Instant since, boolean pipeline) {}

    /** A build that runs or ran. */
    public record Build(Item item, String node, Instant started) {
        /** Such as {@code job #3}. */
        public String name() {
            return item.job + " #" + item.id;
        }
    }

    /**
     * Starts without nodes and builds.
     *
     * @param loop its event loop, with real or simulated time
     * @param fits whether a node with these labels fits a label expression
     */
    public FakeJenkins(EventLoop loop, RandomGenerator random, BiPredicate<String, Set<String>> fits) {
        this.loop = loop;
        this.random = random;
        this.fits = fits;
    }

    /** Queues a build, possibly as a step of a pipeline. */
    public void build(String job, String label, Duration duration) {
        build(job, label, duration, random.nextBoolean());
    }

    /**
     * Queues a build.
     *
     * @param pipeline whether it is a step of a pipeline
     */
    public void build(String job, String label, Duration duration, boolean pipeline) {
        queue.add(new Item(++lastId, job, label, duration, loop.clock().now(), pipeline));
        assignBuilds();
    }

    /** Adds a node with one executor that does not belong to a pool. */
    public void foreign(String name, String... labels) {
        Node node = new Node(Set.of(labels), 1, true);
        node.connected = true;
        foreign.add(name);
        nodes.put(name, node);
    }

    /** The builds that wait. */
    public List<Item> queue() {
        return queue;
    }

    /** The nodes of pools. */
    public Set<String> nodes() {
        Set<String> names = new TreeSet<>(nodes.keySet());
        names.removeIf(name -> foreign.contains(name) || name.startsWith("slipway-signpost."));
        return names;
    }

    /** The placeholder nodes. */
    public Set<String> placeholders() {
        Set<String> names = new TreeSet<>(nodes.keySet());
        names.removeIf(name -> !name.startsWith("slipway-signpost."));
        return names;
    }

    /** How many builds run. */
    public int building() {
        return nodes.values().stream().mapToInt(node -> node.builds.size()).sum();
    }

    /** A user takes a node offline, or online again. */
    public void hold(String node, boolean temporarilyOffline) {
        Objects.requireNonNull(nodes.get(node)).temporarilyOffline = temporarilyOffline;
    }

    /** A monitor of the controller takes a node offline. */
    public void offlineReason(String node, String reason) {
        Objects.requireNonNull(nodes.get(node)).temporarilyOffline = true;
        nodes.get(node).offlineReason = reason;
    }

    /**
     * An agent connects.
     *
     * @param guard called by the agent's first build, which waits for the result; null for an agent without a limit of
     *     builds
     */
    public boolean connect(String node, String credential, @Nullable Supplier<CompletableFuture<Boolean>> guard) {
        if (down || !nodes.containsKey(node) || !credential.strip().equals(secret(node))) {
            return false;
        }
        nodes.get(node).connected = true;
        nodes.get(node).guard = guard;
        assignBuilds();
        return true;
    }

    /** An agent disconnects, and its builds are lost. */
    public void disconnect(String name) {
        Node node = nodes.get(name);
        if (node != null) {
            node.connected = false;
            node.builds.forEach(build -> lostBuilds.add(build.name()));
            node.builds.clear();
        }
    }

    private static String secret(String node) {
        return String.format("%064x", node.hashCode() & 0xffffffffL);
    }

    private void assignBuilds() {
        for (Item item : List.copyOf(queue)) {
            nodes.entrySet().stream()
                    .filter(entry -> isFree(entry.getValue()))
                    .filter(entry -> item.label.isBlank()
                            ? !entry.getValue().exclusive
                            : fits.test(item.label, withName(entry.getKey(), entry.getValue())))
                    .findFirst()
                    .ifPresent(entry -> startBuild(item, entry.getKey(), entry.getValue()));
        }
    }

    private static boolean isFree(Node node) {
        return node.connected && !node.temporarilyOffline && node.builds.size() < node.executors;
    }

    private static Set<String> withName(String name, Node node) {
        Set<String> all = new HashSet<>(node.labels);
        all.add(name);
        return all;
    }

    private void startBuild(Item item, String name, Node node) {
        queue.remove(item);
        Build build = new Build(item, name, loop.clock().now());
        node.builds.add(build);
        if (node.guard != null && ++node.started > 1) {
            mistakes.add(name + " is for one build and got a second one, " + build.name());
        }
        if (node.guard == null) {
            end(build, node);
        } else {
            awaitGuard(build, node, node.guard);
        }
    }

    private void awaitGuard(Build build, Node node, Supplier<CompletableFuture<Boolean>> guard) {
        guard.get().whenComplete((closed, failure) -> {
            if (failure == null) {
                expectClosed(build, closed);
                end(build, node);
            } else if (node.builds.contains(build)) {
                EventLoop.Timer unused = loop.schedule(Duration.ofSeconds(1), () -> awaitGuard(build, node, guard));
            }
        });
    }

    private void expectClosed(Build build, boolean closed) {
        if (!closed) {
            mistakes.add("the pool did not notice " + build.name());
        }
    }

    private void end(Build build, Node node) {
        EventLoop.Timer unused = loop.schedule(build.item.duration, () -> {
            if (node.builds.remove(build)) {
                done.add(build);
                assignBuilds();
            }
        });
    }

    @Override
    public StreamHandle stream(HttpRequest request, StreamListener listener) {
        throw new AssertionError("the pool does not use streams of Jenkins");
    }

    @Override
    public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
        requests++;
        CompletableFuture<HttpResponse.Full> answer = new CompletableFuture<>();
        int fate = random.nextInt(1000);
        Duration late = Duration.ofMillis(fate < faults ? random.nextInt(8000) : 2 + random.nextInt(30));
        EventLoop.Timer unused = loop.schedule(late, () -> {
            if (down || fate < faults / 4) {
                answer.completeExceptionally(
                        new IOException("GET http://ci/jenkins/api?tree=a%5Bb%5D: connection refused"));
                return;
            }
            HttpResponse.Full first = answer(request);
            if (fate < faults / 2) {
                answer.completeExceptionally(new IOException("connection lost before the response was complete"));
            } else if (fate < faults * 3 / 4) {
                answer.complete(new HttpResponse.Full(
                        200, Headers.NONE, "<html>Please wait</html>".getBytes(StandardCharsets.UTF_8)));
            } else if (fate < faults && !request.path().endsWith("toggleOffline")) {
                answer.complete(answer(request)); // the network repeated the request
            } else {
                answer.complete(first);
            }
        });
        return answer;
    }

    private HttpResponse.Full answer(HttpRequest request) {
        String basic = Base64.getEncoder().encodeToString(("pool:" + TOKEN).getBytes(StandardCharsets.UTF_8));
        expect(request.headers().first("Authorization").orElse("").equals("Basic " + basic), "no token", request);
        expect(request.headers().first("Accept-Language").orElse("").equals("en"), "no language", request);
        String tree = request.query().first("tree").orElse("");
        String path = request.path();
        if (request.method().equals("GET") && path.equals("/queue/api/json")) {
            expect(tree.equals(QUEUE_TREE), "tree", request);
            return json(queueJson());
        }
        if (request.method().equals("GET") && path.equals("/computer/api/json")) {
            expect(tree.equals("computer[" + NODE_TREE + "]"), "tree", request);
            ObjectNode json = JSON.createObjectNode();
            ArrayNode all = json.putArray("computer");
            all.add(JSON.createObjectNode().put("displayName", "Built-In Node").put("offline", false));
            nodes.forEach((name, node) -> all.add(nodeJson(name, node)));
            return json(json);
        }
        if (request.method().equals("POST") && path.equals("/computer/doCreateItem")) {
            return create(request);
        }
        if (request.method().equals("GET") && path.equals("/")) {
            return json(JSON.createObjectNode());
        }
        String[] parts = path.split("/", 4);
        if (parts.length == 4 && parts[1].equals("computer")) {
            return node(request, parts[2], parts[3], tree);
        }
        return mistake("no such call", request);
    }

    private HttpResponse.Full node(HttpRequest request, String name, String what, String tree) {
        Node node = nodes.get(name);
        if (node == null) {
            return page(404, "no such node");
        }
        switch (request.method() + " " + what) {
            case "GET api/json":
                expect(tree.equals(NODE_TREE), "tree", request);
                return json(nodeJson(name, node));
            case "GET jenkins-agent.jnlp":
                return page(
                        200,
                        "<jnlp><application-desc><argument>" + secret(name) + "</argument><argument>" + name
                                + "</argument><argument>-webSocket</argument></application-desc></jnlp>");
            case "POST toggleOffline":
                expect(request.query().first("offlineMessage").isPresent(), "no message", request);
                node.temporarilyOffline = !node.temporarilyOffline;
                assignBuilds();
                return redirect("/computer/" + name + "/");
            case "POST doDelete":
                nodes.remove(name);
                node.builds.forEach(build -> lostBuilds.add(build.name() + " deleted with its node"));
                return redirect("/computer/");
            default:
                return mistake("no such call", request);
        }
    }

    private HttpResponse.Full create(HttpRequest request) {
        Map<String, String> form = new HashMap<>();
        for (String pair : request.text().split("&")) {
            String[] parts = pair.split("=", 2);
            form.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
        String name = form.getOrDefault("name", "");
        if (nodes.containsKey(name)) {
            return page(400, "Agent called '" + name + "' already exists");
        }
        try {
            JsonNode json = JSON.readTree(form.getOrDefault("json", ""));
            expect("hudson.slaves.DumbSlave$DescriptorImpl".equals(form.get("type")), "type", request);
            expect(json.path("name").asText().equals(name), "name", request);
            expect(json.path("launcher").path("webSocket").asBoolean(), "web socket", request);
            nodes.put(
                    name,
                    new Node(
                            Set.of(json.path("labelString").asText().split(" ")),
                            Integer.parseInt(json.path("numExecutors").asText()),
                            json.path("mode").asText().equals("EXCLUSIVE")));
        } catch (IOException e) {
            return mistake("no JSON", request);
        }
        return redirect("/computer/");
    }

    private ObjectNode queueJson() {
        ObjectNode json = JSON.createObjectNode();
        ArrayNode items = json.putArray("items");
        for (Item item : queue) {
            ObjectNode one = items.addObject();
            one.put("id", item.id).put("why", why(item)).put("buildable", true).put("pending", false);
            one.put("inQueueSince", item.since.toEpochMilli());
            one.put("buildableStartMilliseconds", item.since.toEpochMilli());
            ObjectNode task = one.putObject("task");
            if (item.pipeline) {
                task.put("url", "job/" + item.job + "/" + item.id + "/");
            } else {
                task.put("url", "http://ci/job/" + item.job + "/");
                task.put("labelExpression", item.label.isEmpty() ? null : item.label);
            }
        }
        return json;
    }

    /**
     * The messages of {@code Queue.BuildableItem}: they name no label if there are no nodes, and the node instead of
     * the label if only one matches.
     */
    private String why(Item item) {
        if (nodes.isEmpty() || item.label.isBlank()) {
            String idle = nodes.entrySet().stream()
                    .filter(entry -> isFree(entry.getValue()))
                    .map(entry -> "‘" + entry.getKey() + "’ is reserved for jobs with matching label expression")
                    .collect(Collectors.joining("; "));
            return idle.isEmpty() ? "Waiting for next available executor" : idle;
        }
        List<String> suitable = nodes.entrySet().stream()
                .filter(entry -> fits.test(item.label, withName(entry.getKey(), entry.getValue())))
                .map(Map.Entry::getKey)
                .toList();
        boolean offline = suitable.stream()
                .map(name -> Objects.requireNonNull(nodes.get(name)))
                .noneMatch(node -> node.connected && !node.temporarilyOffline);
        String only = suitable.size() == 1 ? suitable.get(0) : null;
        if (offline) {
            return only != null
                    ? "‘" + only + "’ is offline"
                    : suitable.isEmpty()
                            ? "There are no nodes with the label ‘" + item.label + "’"
                            : "All nodes of label ‘" + item.label + "’ are offline";
        }
        return "Waiting for next available executor on ‘" + (only != null ? only : item.label) + "’";
    }

    private static ObjectNode nodeJson(String name, Node node) {
        ObjectNode json = JSON.createObjectNode();
        json.put("displayName", name);
        json.put("offline", !node.connected || node.temporarilyOffline);
        json.put("temporarilyOffline", node.temporarilyOffline);
        if (node.temporarilyOffline) {
            String cause = node.offlineReason.isEmpty()
                    ? "hudson.slaves.OfflineCause$UserCause"
                    : "hudson.node_monitors.DiskSpaceMonitorDescriptor$DiskSpace";
            json.putObject("offlineCause").put("_class", cause);
        } else {
            json.putNull("offlineCause");
        }
        json.put("offlineCauseReason", node.offlineReason);
        ArrayNode executors = json.putArray("executors");
        for (int i = 0; i < node.executors; i++) {
            @Nullable Build build = i < node.builds.size() ? node.builds.get(i) : null;
            ObjectNode executor = executors.addObject().put("idle", build == null);
            if (build != null) {
                executor.putObject("currentExecutable")
                        .put("url", "http://ci/job/" + build.item.job + "/" + build.item.id + "/");
            }
        }
        return json;
    }

    private void expect(boolean right, String what, HttpRequest request) {
        if (!right) {
            mistake(what, request);
        }
    }

    private HttpResponse.Full mistake(String what, HttpRequest request) {
        mistakes.add(
                what + ": " + request.method() + " " + request.path() + " " + request.query() + " " + request.text());
        return page(500, "unexpected call");
    }

    private static HttpResponse.Full json(JsonNode json) {
        HttpResponse.Full answer = HttpResponse.json(200, json.toString());
        return new HttpResponse.Full(
                200, answer.headers().with("X-Hudson", "1.395").with("X-Jenkins", "2.528"), answer.body());
    }

    private static HttpResponse.Full redirect(String to) {
        return new HttpResponse.Full(302, Headers.of("Location", "http://ci" + to), new byte[0]);
    }

    private static HttpResponse.Full page(int status, String text) {
        return new HttpResponse.Full(
                status, Headers.of("Content-Type", "text/html"), text.getBytes(StandardCharsets.UTF_8));
    }
}
