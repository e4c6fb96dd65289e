package io.slipway.universe.jenkins.controller;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.json.Json;
import io.slipway.universe.jenkins.pool.Action.Outcome;
import io.slipway.universe.jenkins.pool.NodeStatus;
import io.slipway.universe.jenkins.pool.PlaceholderNodes;
import io.slipway.universe.jenkins.pool.QueueItem;
import io.slipway.universe.jenkins.pool.Template;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The client for one controller. Futures fail with a {@link ControllerException} or an error of the network.
 * Thread-safe.
 */
public final class ControllerClient {
    private static final String CLOSED_MESSAGE = "removed by Slipway's agent pool";

    private final URI address;
    private final Login login;
    private final boolean webSocket;
    private final PlaceholderNodes placeholders;
    private final AtomicLong requests = new AtomicLong();
    private volatile @Nullable ControllerType type;
    private volatile String version = "";
    /** Whether the controller has all placeholder nodes, so that reasons in its queue name labels. */
    private volatile boolean hasPlaceholders;

    /**
     * Creates a client.
     *
     * @param address the controller's root, such as {@code http://10.0.0.7:8080/service/jenkins}
     * @param transport reaches that address
     * @param type null to detect it
     * @param token empty if the controller needs no login
     * @param webSocket whether agents connect by WebSocket; otherwise through the TCP port for agents
     * @param placeholders the placeholder nodes to create and delete
     */
    public ControllerClient(
            URI address,
            HttpTransport transport,
            @Nullable ControllerType type,
            String user,
            String token,
            boolean webSocket,
            PlaceholderNodes placeholders) {
        this.address = address;
        this.login = new Login(transport, user, token);
        this.type = type;
        this.webSocket = webSocket;
        this.placeholders = placeholders;
    }

    /** The number of requests sent. */
    public long requests() {
        return requests.get();
    }

    /** Whether the controller refused the token of the last request. */
    public boolean isTokenRefused() {
        return login.isRefused();
    }

    /** Sends another token from now on. */
    public void useToken(String token) {
        login.useToken(token);
    }

    /** The builds in the queue. */
    public CompletableFuture<List<QueueItem>> queue() {
        boolean hadPlaceholders = hasPlaceholders;
        return get(ControllerResponses.QUEUE).thenApply(answer -> ControllerResponses.queue(answer, hadPlaceholders));
    }

    /** All nodes. */
    public CompletableFuture<List<NodeStatus>> nodes() {
        return detectType().thenCompose(known -> get(ControllerResponses.NODES)).thenCompose(answer -> {
            List<NodeStatus> nodes = ControllerResponses.nodes(answer);
            version = answer.headers().first("X-Jenkins").orElse("");
            return updatePlaceholders(nodes.stream().map(NodeStatus::name).toList())
                    .thenApply(done -> nodes);
        });
    }

    private CompletableFuture<Void> updatePlaceholders(List<String> present) {
        List<CompletableFuture<Outcome>> changes = new ArrayList<>();
        placeholders.missing(present).forEach((name, template) -> {
            String purpose = "Lets Slipway's agent pool find out which labels builds wait for";
            changes.add(createNode(name, form(name, purpose, 1, String.join(" ", template.labels()))));
        });
        placeholders.stale(present).forEach(name -> changes.add(delete(name)));
        hasPlaceholders = changes.isEmpty();
        return CompletableFuture.allOf(changes.toArray(new CompletableFuture<?>[0]))
                .thenRun(() -> hasPlaceholders = true);
    }

    /** Both types identify themselves on their first page, even without login. Hudson's API does not. */
    private CompletableFuture<ControllerType> detectType() {
        ControllerType known = type;
        if (known != null) {
            return CompletableFuture.completedFuture(known);
        }
        requests.incrementAndGet();
        return login.get("/").thenApply(answer -> {
            ControllerType found = ControllerType.of(answer.headers())
                    .orElseThrow(() -> failure("identify itself as Jenkins or Hudson", answer));
            type = found;
            return found;
        });
    }

    /** Creates a node. Succeeds if it already exists. */
    public CompletableFuture<Outcome> create(String node, Template template) {
        String labels = String.join(" ", template.labels());
        ObjectNode form = form(node, "Created by Slipway's agent pool", template.executors(), labels);
        form.put("mode", template.exclusive() ? "EXCLUSIVE" : "NORMAL");
        return createNode(node, form);
    }

    private CompletableFuture<Outcome> createNode(String node, ObjectNode form) {
        String body = "name=" + encoded(node) + "&type=" + encoded("hudson.slaves.DumbSlave$DescriptorImpl") + "&json="
                + encoded(form.toString());
        return post("/computer/doCreateItem", body).thenCompose(answer -> {
            if (isDone(answer)) {
                return CompletableFuture.completedFuture(Outcome.DONE);
            }
            return node(node).thenApply(requireType -> {
                if (requireType.isEmpty()) {
                    throw failure("create node " + node, answer);
                }
                return Outcome.DONE;
            });
        });
    }

    private ObjectNode form(String node, String description, int executors, String labels) {
        ObjectNode form = Json.object();
        form.put("name", node);
        form.put("nodeDescription", description);
        form.put("numExecutors", Integer.toString(executors));
        form.put("remoteFS", ControllerType.WORK_FOLDER);
        form.put("labelString", labels);
        form.put("mode", "EXCLUSIVE");
        ObjectNode launcher = form.putObject("launcher").put("stapler-class", "hudson.slaves.JNLPLauncher");
        requireType().launcher(launcher, webSocket);
        form.putObject("retentionStrategy")
                .put("stapler-class", "hudson.slaves.RetentionStrategy$Always")
                .put("$class", "hudson.slaves.RetentionStrategy$Always");
        form.putObject("nodeProperties").put("stapler-class-bag", "true");
        return form;
    }

    /** Takes a node offline for new builds, and deletes it if it has none. */
    public CompletableFuture<Outcome> retire(String node) {
        return setOffline(node, true)
                .thenCompose(now -> now.isPresent() && now.get().builds().isEmpty()
                        ? delete(node)
                        : CompletableFuture.completedFuture(outcome(now)));
    }

    /** Takes a node offline for new builds. */
    public CompletableFuture<Outcome> close(String node) {
        return setOffline(node, true).thenApply(ControllerClient::outcome);
    }

    /** Puts a node online for builds that name it. It stays offline if a user or a monitor has closed it. */
    public CompletableFuture<Outcome> open(String node) {
        return get(nodePath(node)).thenCompose(answer -> {
            JsonNode json = ControllerResponses.json(answer);
            if (!ControllerResponses.offlineMessage(json).contains(CLOSED_MESSAGE)) {
                return CompletableFuture.completedFuture(outcome(Optional.of(ControllerResponses.node(json))));
            }
            return removeLabels(node)
                    .thenCompose(removed -> setOffline(node, false))
                    .thenApply(ControllerClient::outcome);
        });
    }

    /**
     * Keeps other builds off a node that is opened again. A refusal is accepted: a second build on the node is better
     * than a pipeline that cannot resume.
     */
    private CompletableFuture<HttpResponse.Full> removeLabels(String node) {
        String path = "/computer/" + node + "/config.xml";
        requests.addAndGet(2);
        return login.get(path).thenCompose(answer -> {
            if (answer.status() != 200) {
                return CompletableFuture.completedFuture(answer);
            }
            if (!answer.text().contains(node)) {
                throw failure("return " + path, answer);
            }
            String changed = answer.text()
                    .replaceFirst("<label>[^<]*</label>", "<label></label>")
                    .replace("<mode>NORMAL</mode>", "<mode>EXCLUSIVE</mode>");
            return login.post(path, "application/xml; charset=UTF-8", changed);
        });
    }

    /** The API can only toggle the state, so it is read before and after. Empty if the node does not exist. */
    private CompletableFuture<Optional<NodeStatus>> setOffline(String node, boolean offline) {
        String toggle = "/computer/" + node + "/toggleOffline?offlineMessage=" + encoded(CLOSED_MESSAGE);
        return node(node)
                .thenCompose(before -> before.isEmpty() || before.get().temporarilyOffline() == offline
                        ? CompletableFuture.completedFuture(before)
                        : post(toggle, "").thenCompose(answer -> node(node)))
                .thenApply(after -> {
                    if (after.isPresent() && after.get().temporarilyOffline() != offline) {
                        throw new ControllerException(
                                "node " + node + " could not be " + (offline ? "taken offline" : "put online"));
                    }
                    return after;
                });
    }

    private static Outcome outcome(Optional<NodeStatus> node) {
        return node.map(found -> found.temporarilyOffline() ? Outcome.BUSY : Outcome.OPEN)
                .orElse(Outcome.DONE);
    }

    /** Deletes a node. Succeeds if it does not exist. */
    public CompletableFuture<Outcome> delete(String node) {
        return post("/computer/" + node + "/doDelete", "").thenApply(answer -> {
            if (!isDone(answer) && answer.status() != 404) {
                throw failure("delete node " + node, answer);
            }
            return Outcome.DONE;
        });
    }

    /** Deletes all matching nodes, with their builds. */
    public CompletableFuture<Void> clear(Predicate<String> which) {
        return get(ControllerResponses.NODES)
                .thenCompose(answer -> CompletableFuture.allOf(ControllerResponses.nodes(answer).stream()
                        .map(NodeStatus::name)
                        .filter(which)
                        .map(this::delete)
                        .toArray(CompletableFuture<?>[]::new)));
    }

    /** The credential of a node's agent. */
    public CompletableFuture<String> credential(String node) {
        ControllerType type = requireType();
        return get(type.descriptorPath(node)).thenApply(answer -> type.credential(answer.text()));
    }

    /** How to run an agent of this controller. */
    public AgentProgram program(String node) {
        ControllerType type = requireType();
        return new AgentProgram(
                address + type.jarPath(), type.jar(), type.javaOptions(), type.arguments(address, node, webSocket));
    }

    /** The Java versions that its agents support, such as {@code 21-}. */
    public String jdk() {
        return requireType().jdk(version);
    }

    /** Whether the type of the controller is known. */
    public boolean isKnown() {
        return type != null;
    }

    private ControllerType requireType() {
        ControllerType known = type;
        if (known == null) {
            throw new ControllerException("the type of the controller at " + address + " is not known yet");
        }
        return known;
    }

    /** One node; empty if it does not exist. */
    public CompletableFuture<Optional<NodeStatus>> node(String name) {
        requests.incrementAndGet();
        return login.get(nodePath(name)).thenApply(answer -> {
            if (answer.status() == 404) {
                return Optional.empty();
            }
            if (answer.status() != 200) {
                throw failure("show node " + name, answer);
            }
            return Optional.of(ControllerResponses.node(ControllerResponses.json(answer)));
        });
    }

    private static String nodePath(String name) {
        return "/computer/" + name + "/api/json?tree=" + ControllerResponses.NODE;
    }

    private CompletableFuture<HttpResponse.Full> get(String path) {
        requests.incrementAndGet();
        return login.get(path).thenApply(answer -> {
            if (answer.status() != 200) {
                throw failure("return " + path.replaceFirst("\\?.*", ""), answer);
            }
            return answer;
        });
    }

    private CompletableFuture<HttpResponse.Full> post(String path, String body) {
        requests.incrementAndGet();
        return login.post(path, "application/x-www-form-urlencoded", body);
    }

    /** After a change the response redirects to its page; without permission, to the login page. */
    private static boolean isDone(HttpResponse.Full answer) {
        String location = answer.headers().first("Location").orElse("");
        return answer.status() == 200 || (answer.status() == 302 && !location.contains("login"));
    }

    private ControllerException failure(String what, HttpResponse.Full answer) {
        String advice = switch (answer.status()) {
            case 401 -> "; check the user and its API token";
            case 302, 403 ->
                "; the pool's user needs the permissions Overall/Read and Agent/Create, Configure,"
                        + " Connect, Disconnect and Delete";
            case 404 -> "; check the address " + address;
            case 502, 503 -> "; it may still be starting";
            default -> "";
        };
        return new ControllerException("the controller did not " + what + ": " + answer.status() + " "
                + ControllerResponses.abbreviated(answer.text()) + advice);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
