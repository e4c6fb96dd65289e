package io.slipway.volumes;

import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.marathonapi.ApiError;
import io.slipway.mesosapi.agent.VolumeCalls;
import java.io.ByteArrayOutputStream;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The leader's client for {@link VolumeCalls} at one agent. Failures are {@link ApiError}s. */
record AgentVolumes(String host, CompletionStage<Optional<HttpHandler>> route) {
    private static final int BUSY = 429;

    CompletableFuture<HttpResponse.Full> send(String method, String path, byte[] body) {
        HttpRequest request =
                HttpRequest.of(method, path, Headers.of("Content-Type", "application/octet-stream"), body);
        return route.thenCompose(
                        agent -> agent.orElseThrow(() -> new ApiError(409, "node " + host + " is not connected"))
                                .handle(request))
                .thenApply(HttpResponse.Full.class::cast)
                .toCompletableFuture();
    }

    <T> CompletableFuture<T> call(String name, Object call, Class<T> answer) {
        return send("POST", "/volumes/" + name, JsonCodec.PLAIN.bytes(call))
                .thenApply(response -> JsonCodec.PLAIN.read(checked(response).body(), answer));
    }

    private HttpResponse.Full checked(HttpResponse.Full response) {
        if (response.status() >= 400) {
            throw new ApiError(
                    409,
                    "node " + host + ": "
                            + Json.parse(response.body()).path("message").asText());
        }
        return response;
    }

    CompletableFuture<Session> open(String name, Object call) {
        return call(name, call, VolumeCalls.Session.class).thenApply(opened -> new Session(this, opened.id()));
    }

    /** @param data in Base64 */
    record Piece(String stream, String data) {}

    /** A part of the output of a session; the last one has an exit code or a problem. */
    record Output(
            long next,
            List<Piece> output,
            @Nullable Integer exitCode,
            @Nullable String problem) {
        byte[] bytes() {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            output.forEach(piece -> all.writeBytes(Base64.getDecoder().decode(piece.data())));
            return all.toByteArray();
        }
    }

    /** The agent reading or writing a volume. It gives up after a minute without a request. */
    record Session(AgentVolumes agent, String id) implements AutoCloseable {
        /** @param query further parameters, each after an ampersand */
        CompletableFuture<HttpResponse.Full> send(String method, String query, byte[] body) {
            return agent.send(method, "/exec/" + id + "?task=" + VolumeCalls.TASK + query, body);
        }

        /** Takes some seconds if there is none. */
        CompletableFuture<Output> read(long from) {
            return send("GET", "&from=" + from, new byte[0]).thenApply(this::output);
        }

        Output output(HttpResponse.Full response) {
            Output output = JsonCodec.PLAIN.read(agent.checked(response).body(), Output.class);
            if (output.problem() != null) {
                throw new ApiError(422, "node " + agent.host() + " " + output.problem());
            }
            return output;
        }

        /** No bytes end the input. Returns false if the agent is behind. */
        CompletableFuture<Boolean> offer(byte[] bytes) {
            return send("POST", "", bytes).thenCompose(response -> {
                // Reading from a session that has ended fails with the cause.
                CompletableFuture<?> cause = response.status() == 404 ? read(0) : CompletableFuture.allOf();
                return cause.thenApply(none ->
                        response.status() != BUSY && agent.checked(response).status() == 204);
            });
        }

        CompletableFuture<VolumeCalls.Session> install() {
            return agent.call("install", new VolumeCalls.Session(id), VolumeCalls.Session.class);
        }

        @Override
        public void close() {
            CompletableFuture<?> _ = send("DELETE", "", new byte[0]);
        }
    }
}
