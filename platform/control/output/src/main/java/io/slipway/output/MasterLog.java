package io.slipway.output;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.agent.http.FilesApi;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.json.OperatorJson;
import io.slipway.mesoswire.Format;
import io.slipway.mesoswire.MessageType;
import io.slipway.runtime.loop.Blocking;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;

/** What Mesos' API has about a master's own log: reading it, and its level. Thread-safe. */
public final class MasterLog {
    /** Its name in Mesos' API for files. */
    static final String PATH = "/master/log";

    private final FilesApi files;
    private final IntSupplier verbosity;
    private final BiConsumer<Integer, Duration> setVerbosity;
    private final Router router = new Router();

    /** @param setVerbosity sets the level of the process for a time */
    public MasterLog(Path file, IntSupplier verbosity, BiConsumer<Integer, Duration> setVerbosity) {
        this.verbosity = verbosity;
        this.setVerbosity = setVerbosity;
        this.files = FilesApi.ofLog(file);
        files.register(router, Blocking.THREADS);
        router.on(
                "GET",
                "/files/debug",
                (request, path) -> CompletableFuture.completedStage(
                        HttpResponse.json(200, Json.bytes(Json.object().put(PATH, PATH)))));
    }

    /** Serves {@code /files/*}. */
    public HttpHandler files() {
        return router;
    }

    /** The master's API with these parts. */
    public HttpHandler inFrontOf(HttpHandler master) {
        return request -> {
            if (request.path().startsWith("/files/")) {
                return router.handle(request);
            }
            return request.method().equals("POST") && request.path().matches("(/master)?/api/v1")
                    ? Polling.guarded(() -> call(master, request))
                    : master.handle(request);
        };
    }

    private CompletionStage<? extends HttpResponse> call(HttpHandler master, HttpRequest request) {
        JsonNode body = Format.body(request, MessageType.MASTER_CALL);
        JsonPart call = JsonPart.root(body);
        String type = body.path("type").asText();
        switch (type) {
            case "LIST_FILES", "READ_FILE":
                return CompletableFuture.supplyAsync(() -> answer(request, files.call(type, call)), Blocking.THREADS);
            case "GET_LOGGING_LEVEL":
                return CompletableFuture.completedStage(answer(
                        request, OperatorJson.typed(type, member -> member.put("level", verbosity.getAsInt()))));
            case "SET_LOGGING_LEVEL":
                JsonPart asked = call.get("set_logging_level");
                setVerbosity.accept(
                        asked.get("level").wholeInt(),
                        Duration.ofNanos(
                                asked.get("duration").get("nanoseconds").whole()));
                return CompletableFuture.completedStage(HttpResponse.empty(200));
            default:
                return master.handle(request);
        }
    }

    private static HttpResponse answer(HttpRequest request, JsonNode json) {
        return Format.accepted(request).response(MessageType.MASTER_RESPONSE, json);
    }
}
