package io.slipway.access.visibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Sight;
import io.slipway.json.Json;
import io.slipway.mesoswire.Format;
import io.slipway.mesoswire.MessageType;
import io.slipway.mesoswire.Refusal;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Reduces other teams' tasks and executors in responses of Mesos' APIs to names, sizes and states. It works on the
 * responses, because agents know neither users nor teams. Thread-safe.
 */
record MesosOutline(Sight sight, HttpHandler inside) implements HttpHandler {
    private static final Set<String> OUTLINE =
            Set.of(("id task_id name framework_id executor_id slave_id agent_id type role resources limits"
                            + " state statuses status_update_state timestamp source reason healthy container_status")
                    .split(" "));

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        Format format;
        try {
            format = request.method().equals("POST") ? Format.accepted(request) : Format.JSON;
        } catch (Refusal e) {
            return CompletableFuture.completedStage(e.response());
        }
        MessageType type =
                request.path().startsWith("/agent/") ? MessageType.AGENT_RESPONSE : MessageType.MASTER_RESPONSE;
        Headers asJson = request.headers().without("accept"::equals).with("Accept", Format.JSON.mediaType());
        // Not on the loop of the master.
        return inside.handle(request.withHeaders(asJson)).thenApplyAsync(response -> reduced(response, format, type));
    }

    private HttpResponse reduced(HttpResponse response, Format format, MessageType type) {
        if (response.status() != 200 || (response instanceof HttpResponse.Full full && full.body().length == 0)) {
            return response;
        }
        Headers headers = response.headers()
                .without(name -> name.startsWith("content-"))
                .with("Content-Type", format.mediaType());
        if (response instanceof HttpResponse.Stream stream) {
            return new HttpResponse.Stream(200, headers, sink -> stream.body().open(new Records(this, format, sink)));
        }
        return new HttpResponse.Full(
                200, headers, format.write(type, reduce(Json.parse(((HttpResponse.Full) response).body()))));
    }

    private JsonNode reduce(JsonNode json) {
        if (json instanceof ObjectNode object) {
            if (taskOf(object).filter(id -> !sight.seesTask(id)).isPresent()) {
                object.retain(OUTLINE);
            } else if (object.has("checkpoint")) {
                object.remove("labels"); // of a framework
            }
        }
        json.forEach(this::reduce);
        return json;
    }

    /** The id, if it is a task, a status or the definition of an executor. */
    private static Optional<String> taskOf(ObjectNode object) {
        JsonNode id;
        if (object.has("task_id")) {
            id = object.path("task_id");
        } else if (object.has("statuses")) {
            id = object.path("id");
        } else if (object.has("executor_id") && !object.has("container_id")) {
            id = object.path("executor_id");
        } else {
            return Optional.empty();
        }
        return Optional.of(id.path("value").asText(id.asText()));
    }

    /** The master sends one record at a time: its length, a line break, and an event. */
    private record Records(MesosOutline outline, Format format, HttpResponse.StreamSink client)
            implements HttpResponse.StreamSink {
        @Override
        public boolean send(byte[] piece) {
            String record = new String(piece, StandardCharsets.UTF_8);
            JsonNode event = Json.parse(record.substring(record.indexOf('\n') + 1));
            return client.send(format.record(MessageType.MASTER_EVENT, outline.reduce(event)));
        }

        @Override
        public void close() {
            client.close();
        }

        @Override
        public void onClose(Runnable action) {
            client.onClose(action);
        }
    }
}
