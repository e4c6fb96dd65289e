package io.slipway.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.mesoswire.Format;
import io.slipway.mesoswire.MessageType;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** One command in a task, as a session of its agent's {@code /exec}. Thread-safe. */
final class NestedSession {
    private static final int BUSY = 429;
    private static final long BUSY_MS = 50;
    private static final int KILLED = 9;
    private static final int EXIT_CODE_SHIFT = 8;

    private final HttpHandler agent;
    private final String url;
    private final CompletableFuture<Integer> status = new CompletableFuture<>();
    private volatile long next;

    NestedSession(HttpHandler agent, String id, String taskQuery) {
        this.agent = agent;
        this.url = "/exec/" + id + taskQuery;
    }

    /** How it has ended, as wait(2) says it. */
    CompletableFuture<Integer> status() {
        return status;
    }

    /** Sends its output as {@code ProcessIO} records. It is killed when the stream ends. */
    void stream(HttpResponse.StreamSink sink, Format format) {
        sink.onClose(this::kill);
        Polling.run(
                sink,
                () -> Polling.json(agent, HttpRequest.get(url + "&from=" + next))
                        .thenApply(read -> {
                            next = read.path("next").asLong();
                            boolean open = sink.send(records(read, format));
                            if (read.has("exitCode") || read.has("problem")) {
                                status.complete(read.path("exitCode").asInt(1) << EXIT_CODE_SHIFT);
                            }
                            return open && !status.isDone() ? 0L : -1L;
                        }));
    }

    private static byte[] records(JsonNode read, Format format) {
        List<ObjectNode> records = new ArrayList<>();
        for (JsonNode piece : read.path("output")) {
            records.add(data(
                    piece.path("stream").asText().toUpperCase(Locale.ROOT),
                    piece.path("data").asText()));
        }
        if (read.has("problem")) {
            byte[] text = (read.path("problem").asText() + "\n").getBytes(StandardCharsets.UTF_8);
            records.add(data("STDERR", Base64.getEncoder().encodeToString(text)));
        }
        if (records.isEmpty() && !read.has("exitCode")) {
            ObjectNode beat = Json.object().put("type", "CONTROL");
            beat.putObject("control").put("type", "HEARTBEAT").putObject("heartbeat");
            records.add(beat);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        records.forEach(record -> bytes.writeBytes(format.record(MessageType.PROCESS_IO, record)));
        return bytes.toByteArray();
    }

    private static ObjectNode data(String stream, String base64) {
        ObjectNode record = Json.object().put("type", "DATA");
        record.putObject("data").put("type", stream).put("data", base64);
        return record;
    }

    /** Sends input, as soon as the command has read the earlier one; no bytes end it. */
    CompletionStage<Void> input(byte[] bytes) {
        if (status.isDone()) {
            return CompletableFuture.completedStage(null);
        }
        return Polling.send(
                        agent,
                        HttpRequest.of("POST", url, Headers.of("Content-Type", "application/octet-stream"), bytes))
                .thenCompose(response -> response.status() == BUSY
                        ? CompletableFuture.runAsync(() -> {}, Polling.after(BUSY_MS))
                                .thenCompose(_ -> input(bytes))
                        : CompletableFuture.completedStage(response).thenAccept(this::checkUnlessEnded));
    }

    /** Changes the size of its terminal. A failure is not worth the session. */
    CompletionStage<Void> resize(ObjectNode size) {
        return Polling.send(agent, HttpRequest.json("PUT", url, size.toString()))
                .thenRun(() -> {});
    }

    private void checkUnlessEnded(HttpResponse.Full response) {
        if (!status.isDone()) {
            HttpResponse.Full _ = Polling.checked(response);
        }
    }

    /** Kills the command if it runs. Its agent does that too, when nobody reads its output. */
    void kill() {
        status.complete(KILLED);
        CompletionStage<?> _ = agent.handle(HttpRequest.of("DELETE", url, Headers.NONE, new byte[0]));
    }
}
