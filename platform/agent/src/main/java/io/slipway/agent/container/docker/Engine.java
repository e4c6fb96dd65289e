package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.runtime.loop.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The API of a container engine, and the threads that wait for it. Every request blocks, and ends when its thread is
 * interrupted. Thread-safe.
 *
 * @see <a href="https://docs.docker.com/reference/api/engine/">Docker Engine API</a>
 */
final class Engine implements AutoCloseable {
    /** For requests that an engine answers at once, unless it is overloaded or hangs. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Logger LOG = LoggerFactory.getLogger(Engine.class);

    /** The newest version of the API that this was written for: 1.44. */
    private static final int API_MINOR = 44;

    private static final int MAX_ERROR_BYTES = 4096;

    private final Path socket;
    private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.named("container-engine"));
    private @Nullable DockerHttpClient client;
    private volatile String version = "";

    /**
     * A request.
     *
     * @param path with its query, without the version
     */
    record Call(
            String method,
            String path,
            Map<String, String> headers,
            @Nullable JsonNode json,
            @Nullable InputStream upload) {
        static Call of(String method, String path) {
            return new Call(method, path, Map.of(), null, null);
        }

        static Call post(String path, JsonNode json) {
            return new Call("POST", path, Map.of("Content-Type", "application/json"), json, null);
        }
    }

    /** Reads the body of a successful response. */
    @FunctionalInterface
    interface Reader<T> {
        T read(InputStream body) throws IOException;
    }

    /** Connects with the first request. */
    Engine(Path socket) {
        this.socket = socket;
    }

    /** A thread for each piece of work; all are interrupted by {@link #close}. */
    ExecutorService threads() {
        return threads;
    }

    /** Runs {@code work} on a thread of its own, unless this is closed. */
    void run(Runnable work) {
        try {
            threads.execute(work);
        } catch (RejectedExecutionException e) {
            LOG.debug("the agent is closing", e);
        }
    }

    JsonNode get(String path) throws EngineException {
        return send(Call.of("GET", path));
    }

    /** What it says about itself. That changes with its settings, so it is not kept. */
    JsonNode info() throws EngineException {
        return get("/info");
    }

    /** Empty if the engine does not have it. */
    Optional<JsonNode> find(String path) throws EngineException {
        try {
            return Optional.of(get(path));
        } catch (EngineException e) {
            if (e.isNotFound()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Removes a container with the anonymous volumes that nobody needs, also one that runs. It need not exist. */
    void remove(String container) throws EngineException {
        Optional<JsonNode> inspected = find("/containers/" + container + "/json");
        if (inspected.isEmpty()) {
            return;
        }
        Map<Boolean, List<String>> volumes = ImageVolumes.bySurvival(inspected.get());
        boolean spares = !volumes.getOrDefault(true, List.of()).isEmpty();
        delete("/containers/" + container + "?v=" + (spares ? 0 : 1) + "&force=1");
        for (String name : spares ? volumes.getOrDefault(false, List.of()) : List.<String>of()) {
            removeVolume(name);
        }
    }

    /** Deletes a volume with its data. It need not exist. */
    void removeVolume(String name) throws EngineException {
        delete("/volumes/" + encode(name));
    }

    private void delete(String path) throws EngineException {
        try {
            JsonNode _ = send(Call.of("DELETE", path));
        } catch (EngineException e) {
            if (!e.isNotFound()) {
                throw e;
            }
        }
    }

    /** Waits for the end of a container. Returns false if the engine does not say that it has ended. */
    boolean awaitEnd(String container) {
        String path = "/containers/" + container;
        try {
            if (get(path + "/json").at("/State/Running").asBoolean()) {
                JsonNode _ = stream(Call.of("POST", path + "/wait"), Engine::json);
            }
            return !get(path + "/json").at("/State/Running").asBoolean();
        } catch (EngineException e) {
            return e.isNotFound();
        }
    }

    /** The response as JSON; an empty object if it has no body. */
    JsonNode send(Call call) throws EngineException {
        return within(TIMEOUT, call, Engine::json);
    }

    static JsonNode json(InputStream body) throws IOException {
        byte[] bytes = body.readAllBytes();
        return bytes.length == 0 ? Json.object() : Json.parse(bytes);
    }

    /** A request with a time limit; the transport has none for sockets in the file system. */
    <T> T within(Duration limit, Call call, Reader<T> reader) throws EngineException {
        Future<T> answer = start(call, reader);
        try {
            return answer.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw failure(e);
        } catch (TimeoutException e) {
            throw unanswered("nothing for " + limit.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unanswered("the request was cancelled", e);
        } finally {
            answer.cancel(true);
        }
    }

    /** Runs {@link #stream} on a thread of its own. */
    <T> Future<T> start(Call call, Reader<T> reader) throws EngineException {
        try {
            return threads.submit(() -> stream(call, reader));
        } catch (RejectedExecutionException e) {
            throw unanswered("the agent is closing", e);
        }
    }

    /** Why a request of {@link #start} has failed. */
    EngineException failure(ExecutionException e) {
        return e.getCause() instanceof EngineException known ? known : unanswered(String.valueOf(e.getCause()), e);
    }

    /** A request without a time limit. */
    <T> T stream(Call call, Reader<T> reader) throws EngineException {
        try {
            return exchange(version(), call, reader);
        } catch (EngineException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            version = ""; // it may return with another one
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw unanswered(cause.getMessage() == null ? cause.toString() : cause.getMessage(), e);
        }
    }

    /** Sends a request whose connection then carries the streams of a command. */
    EngineStream takeOver(String path, @Nullable JsonNode json) throws IOException {
        return EngineStream.open(socket, version() + path, json);
    }

    private String version() throws IOException {
        String known = version;
        if (known.isEmpty()) {
            JsonNode about = exchange("", Call.of("GET", "/version"), Engine::json);
            int newest = Math.min(API_MINOR, minor(about.path("ApiVersion").asText("1.40")));
            known = "/v1." + Math.max(newest, minor(about.path("MinAPIVersion").asText("1.0")));
            version = known;
        }
        return known;
    }

    private static int minor(String version) {
        return Integer.parseInt(version.substring(version.indexOf('.') + 1));
    }

    private <T> T exchange(String prefix, Call call, Reader<T> reader) throws IOException {
        // A kept connection would be dead after a restart of the engine, and a new one costs nearly nothing.
        DockerHttpClient.Request.Builder request = DockerHttpClient.Request.builder()
                .method(call.method())
                .path(prefix + call.path())
                .headers(call.headers())
                .putHeader("Connection", "close");
        if (call.json() != null) {
            request.bodyBytes(Json.bytes(call.json()));
        } else if (call.upload() != null) {
            request.body(call.upload());
        }
        try (DockerHttpClient.Response response = client().execute(request.build())) {
            if (response.getStatusCode() >= 400) {
                throw new EngineException(response.getStatusCode(), message(response.getBody()), null);
            }
            return reader.read(response.getBody());
        }
    }

    private static String message(InputStream body) throws IOException {
        String text = new String(body.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8).strip();
        try {
            return Json.parse(text).path("message").asText(text);
        } catch (JsonException e) {
            return text;
        }
    }

    private synchronized DockerHttpClient client() {
        if (client == null) {
            client = new ZerodepDockerHttpClient.Builder()
                    .dockerHost(URI.create("unix://" + socket.toUri().getRawPath()))
                    .build();
        }
        return client;
    }

    private EngineException unanswered(String why, Throwable cause) {
        return new EngineException(0, "the container engine at " + socket + " does not answer (" + why + ")", cause);
    }

    /** A value for a query. */
    static String encode(Object value) {
        return URLEncoder.encode(value.toString(), StandardCharsets.UTF_8);
    }

    /** Ends all requests. The containers keep running. */
    @Override
    public void close() {
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(5, TimeUnit.SECONDS)) {
                LOG.warn("requests to the container engine at {} do not end", socket);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    Path socket() {
        return socket;
    }
}
