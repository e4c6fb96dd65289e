package io.slipway.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Query;
import io.slipway.http.RecordIo;
import io.slipway.http.RecordIoDecoder;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.json.OperatorJson;
import io.slipway.mesoswire.Format;
import io.slipway.mesoswire.MessageType;
import io.slipway.mesoswire.Refusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * The calls of Mesos' agent API with which {@code dcos task exec} runs a command in a task, and {@code dcos task
 * attach} connects to its terminal. Each is a session of the agent's {@code /exec}; this node remembers which.
 * Thread-safe.
 *
 * @see <a href="https://mesos.apache.org/documentation/latest/operator-http-api/#agent-api">Mesos: agent API</a>
 */
public final class NestedContainers {
    /** How long the end of a session can be asked for. */
    private static final Duration REMEMBERED = Duration.ofMinutes(5);

    /** How long input waits for the call that attaches the output: clients send both at the same time. */
    private static final long OUTPUT_WAIT_MS = 3000;

    private static final long OUTPUT_POLL_MS = 20;

    private static final String LAUNCH = "LAUNCH_NESTED_CONTAINER_SESSION";
    private static final Pattern OTHERS = Pattern.compile("(WAIT|KILL|REMOVE)(_NESTED)?_CONTAINER");
    private static final String ATTACH = "ATTACH_CONTAINER_OUTPUT";

    private final Map<String, NestedSession> sessions = new ConcurrentHashMap<>();

    /** The sessions at terminals of tasks, with the ids of their containers. */
    private final Map<NestedSession, String> attached = new ConcurrentHashMap<>();

    /** The API of an agent with these calls. */
    public HttpHandler inFrontOf(HttpHandler agent) {
        return request -> request.method().equals("POST") && request.path().matches("(/slave\\(1\\))?/api/v1")
                ? Polling.guarded(() -> call(agent, request))
                : agent.handle(request);
    }

    private CompletionStage<? extends HttpResponse> call(HttpHandler agent, HttpRequest request) {
        if (request.headers()
                .first("Content-Type")
                .filter(RecordIo.MEDIA_TYPE::equalsIgnoreCase)
                .isPresent()) {
            return input(request);
        }
        JsonPart call = JsonPart.root(Format.body(request, MessageType.AGENT_CALL));
        String type = call.get("type").text();
        if (type.equals(LAUNCH)) {
            return launch(
                    agent, call.get(LAUNCH.toLowerCase(Locale.ROOT)), Format.ofRecords(request, "Message-Accept"));
        }
        if (type.equals(ATTACH)) {
            return attach(
                    agent,
                    containerId(call.get(ATTACH.toLowerCase(Locale.ROOT))),
                    Format.ofRecords(request, "Message-Accept"));
        }
        if (!OTHERS.matcher(type).matches()) {
            return agent.handle(request);
        }
        NestedSession session = session(containerId(call.get(type.toLowerCase(Locale.ROOT))));
        if (type.startsWith("WAIT")) {
            Format format = Format.accepted(request);
            return session.status()
                    .thenApply(status -> format.response(
                            MessageType.AGENT_RESPONSE,
                            OperatorJson.typed(type, member -> member.put("exit_status", status))));
        }
        session.kill();
        return CompletableFuture.completedStage(HttpResponse.empty(200));
    }

    private static String containerId(JsonPart call) {
        return call.get("container_id").get("value").text();
    }

    private NestedSession session(String id) {
        NestedSession session = sessions.get(id);
        if (session == null) {
            throw new Refusal(404, "Container " + id + " cannot be found; only those of " + LAUNCH + " are known here");
        }
        return session;
    }

    private CompletionStage<HttpResponse> launch(HttpHandler agent, JsonPart call, Format format) {
        String id = containerId(call);
        String parent = call.get("container_id").get("parent").get("value").text();
        if (sessions.containsKey(id)) {
            throw new Refusal(400, "Container " + id + " exists already");
        }
        return open(agent, parent, start(call)).thenApply(session -> {
            sessions.put(id, session);
            session.status().thenRunAsync(() -> sessions.remove(id), Polling.after(REMEMBERED.toMillis()));
            return output(session, format);
        });
    }

    private CompletionStage<HttpResponse> attach(HttpHandler agent, String container, Format format) {
        return open(agent, container, Json.object().put("attach", true)).thenApply(session -> {
            attached.put(session, container);
            session.status().thenRun(() -> attached.remove(session));
            return output(session, format);
        });
    }

    private static CompletionStage<NestedSession> open(HttpHandler agent, String container, ObjectNode start) {
        return Polling.json(agent, HttpRequest.get("/state")).thenCompose(state -> {
            String query = new Query(Map.of("task", List.of(taskIn(container, state)))).written();
            String path = start.has("user") ? "/exec-as" : "/exec";
            return Polling.json(agent, HttpRequest.json("POST", path + query, start.toString()))
                    .thenApply(started ->
                            new NestedSession(agent, started.path("id").asText(), query));
        });
    }

    private static HttpResponse output(NestedSession session, Format format) {
        return new HttpResponse.Stream(
                200,
                Headers.of("Content-Type", RecordIo.MEDIA_TYPE, "Message-Content-Type", format.mediaType()),
                sink -> session.stream(sink, format));
    }

    private static String taskIn(String container, JsonNode state) {
        for (JsonNode framework : state.path("frameworks")) {
            for (JsonNode executor : framework.path("executors")) {
                if (executor.path("container").asText().equals(container)
                        && !executor.path("tasks").isEmpty()) {
                    return executor.at("/tasks/0/id").asText();
                }
            }
        }
        throw new Refusal(404, "Container " + container + " cannot be found: no task of this agent runs in it");
    }

    /** The request for {@code /exec}. */
    private static ObjectNode start(JsonPart call) {
        JsonPart command = call.get("command");
        List<String> words = new ArrayList<>(command.get(
                "environment",
                environment -> environment.list(
                        "variables",
                        one -> one.get("name").text() + "=" + one.get("value").text()),
                List.of()));
        if (!words.isEmpty()) {
            words.add(0, "env");
        }
        if (command.get("shell", JsonPart::bool, true)) {
            words.addAll(List.of("/bin/sh", "-c", command.get("value").text()));
        } else {
            words.add(command.get("value").text());
            command.list("arguments", JsonPart::text).stream().skip(1).forEach(words::add);
        }
        ObjectNode start = Json.object();
        start.set("command", Json.texts(words));
        String user = command.get("user", JsonPart::text, "");
        if (!user.isEmpty()) {
            start.put("user", user);
        }
        JsonPart terminal = call.maybe("container", container -> container);
        terminal = terminal == null ? null : terminal.find("tty_info");
        if (terminal != null) {
            start.set("terminal", size(terminal));
        }
        return start;
    }

    private static ObjectNode size(JsonPart ttyInfo) {
        ObjectNode size = Json.object();
        for (String name : List.of("rows", "columns")) {
            size.put(name, ttyInfo.get("window_size", window -> window.get(name, JsonPart::wholeInt, 0), 0));
        }
        return size;
    }

    /** A part of the stream ATTACH_CONTAINER_INPUT; the server repeats its first record in each. */
    private CompletionStage<HttpResponse> input(HttpRequest request) {
        Format format = Format.ofRecords(request, "Message-Content-Type");
        List<JsonPart> records = new RecordIoDecoder(request.body().length)
                .feed(request.body()).stream()
                        .map(record -> JsonPart.root(format.read(MessageType.AGENT_CALL, record))
                                .get("attach_container_input"))
                        .toList();
        return receiver(containerId(records.get(0)), OUTPUT_WAIT_MS).thenCompose(session -> send(records, session));
    }

    /** All sessions at one terminal lead to the same input. */
    private CompletionStage<NestedSession> receiver(String id, long waitMs) {
        NestedSession session = attached.entrySet().stream()
                .filter(one -> one.getValue().equals(id))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(sessions.get(id));
        if (session != null) {
            return CompletableFuture.completedStage(session);
        }
        if (waitMs <= 0) {
            // Clients take this status for the end of the task, and read the rest of its output.
            throw new Refusal(
                    500, "Container " + id + " has ended, or its output is not attached; send " + ATTACH + " too");
        }
        return CompletableFuture.runAsync(() -> {}, Polling.after(OUTPUT_POLL_MS))
                .thenCompose(_ -> receiver(id, waitMs - OUTPUT_POLL_MS));
    }

    private static CompletionStage<HttpResponse> send(List<JsonPart> records, NestedSession session) {
        CompletionStage<Void> sent = CompletableFuture.completedStage(null);
        for (JsonPart record : records.subList(1, records.size())) {
            JsonPart data = record.get("process_io").find("data");
            JsonPart control = record.get("process_io").find("control");
            JsonPart terminal = control == null ? null : control.find("tty_info");
            if (data != null) {
                byte[] bytes = data.get("data", JsonPart::base64, new byte[0]);
                sent = sent.thenCompose(_ -> session.input(bytes));
            } else if (terminal != null) {
                sent = sent.thenCompose(_ -> session.resize(size(terminal)));
            }
        }
        return sent.thenApply(_ -> HttpResponse.empty(200));
    }
}
