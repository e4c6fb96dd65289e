package io.slipway.simulation.jenkins;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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
 * A fake of Jenkins 2.568.2: it responds to the pool's requests like Jenkins, runs builds on connected agents, and
 * records every other request as a mistake. Responses are delayed, lost or invalid, depending on {@link #faults}.
 */
public final class FakeJenkins implements HttpTransport {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Headers VERSION = Headers.of("X-Hudson", "1.395", "X-Jenkins", "2.568.2");
    private static final int REASONS_SHOWN = 5;

    /** How long a pipeline waits for its agent to come back. */
    private static final Duration AGENT_TIMEOUT = Duration.ofMinutes(5);

    private final EventLoop loop;
    private final RandomGenerator random;
    private final BiPredicate<String, Set<String>> fits;
    private final Map<String, FakeNode> nodes = new LinkedHashMap<>();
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

    /** The API token that it accepts. */
    public String token = FakeJenkinsServer.TOKEN;

    /** Jobs that no node takes, as if a plugin restricted them. */
    public final Set<String> restricted = new HashSet<>();

    /** The pipelines that a restart has interrupted, as they are queued again. */
    private final Set<Item> resuming = new HashSet<>();

    /** What a build is. */
    public enum Kind {
        /** Fails when its agent disconnects. */
        FREESTYLE,
        /** A {@code node} step: its label is only in a message, and it survives lost connections and restarts. */
        PIPELINE,
        /** Runs on a one-off executor. */
        MATRIX_PARENT
    }

    /** A build in the queue. */
    public record Item(long id, String job, String label, Duration duration, Instant since, Kind kind) {}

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
        build(job, label, duration, pipeline ? Kind.PIPELINE : Kind.FREESTYLE);
    }

    /** Queues a build of a kind. */
    public void build(String job, String label, Duration duration, Kind kind) {
        queue.add(new Item(++lastId, job, label, duration, loop.clock().now(), kind));
        assignBuilds();
    }

    /**
     * Restarts: agents are disconnected, and pipelines are queued again for their node by name. Other builds are lost.
     *
     * @param outage how long it does not answer
     * @param loading from its first answer until the pipelines are in the queue
     */
    public void restart(Duration outage, Duration loading) {
        down = true;
        EventLoop.Timer unused = loop.schedule(outage, () -> down = false);
        nodes.forEach((name, node) -> {
            disconnect(name);
            node.builds.forEach(build -> requeue(build, outage.plus(loading)));
            node.builds.clear();
            node.connected = foreign.contains(name) && !node.labels.isEmpty();
        });
    }

    private void requeue(Build build, Duration delay) {
        Instant then = loop.clock().now().plus(delay);
        Duration rest = Duration.between(then, build.started.plus(build.item.duration));
        Item again = new Item(
                build.item.id,
                build.item.job,
                build.node,
                rest.isNegative() ? Duration.ZERO : rest,
                then,
                Kind.PIPELINE);
        resuming.add(again);
        EventLoop.Timer unused = loop.schedule(delay, () -> {
            queue.add(0, again); // resumed steps have priority on their node
            assignBuilds();
        });
        EventLoop.Timer unusedLimit = loop.schedule(delay.plus(AGENT_TIMEOUT), () -> {
            if (resuming.remove(again)) {
                queue.remove(again);
                lostBuilds.add(build.name());
            }
        });
    }

    /** Adds a node that does not belong to a pool and never connects. */
    public void offline(String name) {
        foreign.add(name);
        nodes.put(name, new FakeNode(Set.of(), 1, false));
    }

    /** Whether a build runs on a node or is going to resume there. */
    public boolean hasWork(String name) {
        FakeNode node = nodes.get(name);
        return (node != null && !node.builds.isEmpty()) || resuming.stream().anyMatch(item -> item.label.equals(name));
    }

    /** Adds a node with one executor that does not belong to a pool. */
    public void foreign(String name, String... labels) {
        FakeNode node = new FakeNode(Set.of(labels), 1, true);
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
        nodes.get(node).closedByMonitor = true;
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

    /** An agent disconnects, and its builds are lost. Pipelines keep their executor and wait for it first. */
    public void disconnect(String name) {
        FakeNode node = nodes.get(name);
        if (node != null) {
            node.connected = false;
            for (Build build : List.copyOf(node.builds)) {
                if (build.item.kind == Kind.PIPELINE) {
                    EventLoop.Timer unused = loop.schedule(AGENT_TIMEOUT, () -> loseIfDisconnected(build, node));
                } else {
                    loseIfDisconnected(build, node);
                }
            }
        }
    }

    private void loseIfDisconnected(Build build, FakeNode node) {
        if (!node.connected && node.builds.remove(build)) {
            lostBuilds.add(build.name());
        }
    }

    private static String secret(String node) {
        return String.format("%064x", node.hashCode() & 0xffffffffL);
    }

    private void assignBuilds() {
        for (Item item : List.copyOf(queue)) {
            nodes.entrySet().stream()
                    .filter(entry -> !down && isFree(entry.getValue()) && !restricted.contains(item.job))
                    .filter(entry -> item.label.isBlank()
                            ? !entry.getValue().exclusive
                            : fits.test(item.label, withName(entry.getKey(), entry.getValue())))
                    .findFirst()
                    .ifPresent(entry -> startBuild(item, entry.getKey(), entry.getValue()));
        }
    }

    private static boolean isFree(FakeNode node) {
        return node.isOnline() && node.hasIdleExecutor();
    }

    private static Set<String> withName(String name, FakeNode node) {
        Set<String> all = new HashSet<>(node.labels);
        all.add(name);
        return all;
    }

    private void startBuild(Item item, String name, FakeNode node) {
        queue.remove(item);
        Build build = new Build(item, name, loop.clock().now());
        node.builds.add(build);
        if (resuming.remove(item)) {
            end(build, node);
            return;
        }
        if (node.guard != null && ++node.started > 1) {
            mistakes.add(name + " is for one build and got a second one, " + build.name());
        }
        if (node.guard == null) {
            end(build, node);
        } else {
            awaitGuard(build, node, node.guard);
        }
    }

    private void awaitGuard(Build build, FakeNode node, Supplier<CompletableFuture<Boolean>> guard) {
        guard.get().whenComplete((closed, failure) -> {
            if (failure == null) {
                expectClosed(build, closed || !node.builds.contains(build));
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

    private void end(Build build, FakeNode node) {
        endAfter(build.item.duration, build, node);
    }

    private void endAfter(Duration time, Build build, FakeNode node) {
        EventLoop.Timer unused = loop.schedule(time, () -> {
            if (!node.connected && node.builds.contains(build)) {
                endAfter(Duration.ofSeconds(5), build, node);
            } else if (node.builds.remove(build)) {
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
        String basic = Base64.getEncoder().encodeToString(("pool:" + token).getBytes(StandardCharsets.UTF_8));
        String login = request.headers().first("Authorization").orElse("");
        if (login.isEmpty()) {
            return page(403, "Authentication required");
        }
        if (!login.equals("Basic " + basic)) {
            return HttpResponse.json(
                    401,
                    JSON.createObjectNode()
                            .put("servlet", "Stapler")
                            .put("message", "Unauthorized")
                            .put("url", JenkinsJson.PREFIX + request.path())
                            .put("status", "401")
                            .toString());
        }
        expect(request.headers().first("Accept-Language").orElse("").equals("en"), "no language", request);
        String tree = request.query().first("tree").orElse("");
        String path = request.path();
        if (request.method().equals("GET") && path.equals("/queue/api/json")) {
            return json(JenkinsJson.pruned(JenkinsJson.queue(queue, this::why), tree));
        }
        if (request.method().equals("GET") && path.equals("/computer/api/json")) {
            return json(JenkinsJson.pruned(JenkinsJson.nodes(nodes), tree));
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
        FakeNode node = nodes.get(name);
        if (node == null) {
            return page(404, "Not Found");
        }
        switch (request.method() + " " + what) {
            case "GET api/json":
                return json(JenkinsJson.pruned(JenkinsJson.node(name, node), tree));
            case "GET config.xml":
                return page(
                        200,
                        "<slave><name>%s</name><mode>%s</mode><label>%s</label></slave>"
                                .formatted(
                                        name, node.exclusive ? "EXCLUSIVE" : "NORMAL", String.join(" ", node.labels)));
            case "POST config.xml":
                expect(
                        request.headers().first("Content-Type").orElse("").startsWith("application/xml"),
                        "type",
                        request);
                node.labels = Set.of(
                        request.text().replaceAll(".*<label>|</label>.*", "").split(" "));
                node.exclusive = request.text().contains("<mode>EXCLUSIVE</mode>");
                return page(200, "");
            case "GET jenkins-agent.jnlp":
                return page(
                        200,
                        "<jnlp><application-desc><argument>" + secret(name) + "</argument><argument>" + name
                                + "</argument><argument>-webSocket</argument><argument>-workDir</argument>"
                                + "<argument>work</argument><argument>-internalDir</argument>"
                                + "<argument>remoting</argument><argument>-url</argument>"
                                + "<argument>http://ci.example/service/jenkins/</argument></application-desc></jnlp>");
            case "POST toggleOffline":
                expect(request.query().first("offlineMessage").isPresent(), "no message", request);
                node.temporarilyOffline = !node.temporarilyOffline;
                node.offlineReason = request.query().first("offlineMessage").orElse("");
                node.closedByMonitor = false;
                assignBuilds();
                return redirect("/computer/" + name + "/");
            case "POST doDelete":
                nodes.remove(name);
                node.builds.forEach(
                        build -> lostBuilds.add(build.name() + (node.connected ? " deleted with its node" : "")));
                node.builds.clear();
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
            return page(400, "Agent called ‘" + name + "’ already exists");
        }
        try {
            JsonNode json = JSON.readTree(form.getOrDefault("json", ""));
            expect("hudson.slaves.DumbSlave$DescriptorImpl".equals(form.get("type")), "type", request);
            expect(json.path("name").asText().equals(name), "name", request);
            expect(json.path("launcher").path("webSocket").asBoolean(), "web socket", request);
            nodes.put(
                    name,
                    new FakeNode(
                            Set.of(json.path("labelString").asText().split(" ")),
                            Integer.parseInt(json.path("numExecutors").asText()),
                            json.path("mode").asText().equals("EXCLUSIVE")));
        } catch (IOException e) {
            return mistake("no JSON", request);
        }
        return redirect("/computer/");
    }

    /**
     * The messages of {@code Queue.BuildableItem}: they name no label if there are no nodes, and the node instead of
     * the label if only one matches.
     */
    private String why(Item item) {
        if (nodes.isEmpty() || item.label.isBlank()) {
            return nodes.values().stream().anyMatch(FakeJenkins::isFree)
                    ? reasonsOfNodes()
                    : "Waiting for next available executor";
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

    /** Why each node with an idle executor refuses a build without a label. */
    private String reasonsOfNodes() {
        List<String> reasons = nodes.entrySet().stream()
                .filter(entry -> entry.getValue().hasIdleExecutor())
                .map(entry -> "‘" + entry.getKey() + "’ is "
                        + (entry.getValue().exclusive ? "reserved for jobs with matching label expression" : "offline"))
                .sorted()
                .toList();
        int more = reasons.size() - REASONS_SHOWN;
        return reasons.stream().limit(REASONS_SHOWN).collect(Collectors.joining("; "))
                + (more > 0 ? "; ... and " + more + " more" : "");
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
        return new HttpResponse.Full(200, answer.headers().with("X-Jenkins", "2.568.2"), answer.body());
    }

    private static HttpResponse.Full redirect(String to) {
        return new HttpResponse.Full(302, Headers.of("Location", JenkinsJson.PREFIX + to), new byte[0]);
    }

    private static HttpResponse.Full page(int status, String text) {
        return new HttpResponse.Full(
                status, VERSION.with("Content-Type", "text/html;charset=utf-8"), text.getBytes(StandardCharsets.UTF_8));
    }
}
