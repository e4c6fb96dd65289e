package io.slipway.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.AuthorizedTransport;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.json.Json;
import io.slipway.mesoswire.Refusal;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Support archives for {@code dcos diagnostics}, which calls them bundles. They are files of the master that led when
 * they were made. Thread-safe.
 */
public final class DiagnosticsApi implements HttpHandler {
    private static final String PREFIX = "/system/health/v1/diagnostics";

    /** What it serves. */
    public static final Component COMPONENT = Component.of("diagnostics", PREFIX)
            .passes(Route.passed("", PREFIX + "/**", Need.OPERATE, "support archives"));

    static final int MAX = 10;

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,63}");
    private static final String ZIP = ".zip";

    private final Path folder;
    private final HttpHandler door;
    private final ArchiveWriter writer;
    private final Clock clock;
    private final Router router = new Router();

    /** The last one that was started, unless it is done. */
    private @Nullable ObjectNode unfinished;

    /** @param door where the content is asked for, with the permissions of the user who wants it */
    public DiagnosticsApi(Path folder, HttpHandler door, ArchiveWriter writer, Clock clock) {
        this.folder = folder;
        this.door = door;
        this.writer = writer;
        this.clock = clock;
        router.on("GET", "/", (request, path) -> answer(() -> json(Json.array(all(), bundle -> bundle))))
                .on("PUT", "/{id}", (request, path) -> answer(() -> json(create(path.get("id"), request))))
                .on("GET", "/{id}", (request, path) -> answer(() -> json(find(path.get("id")))))
                .on("DELETE", "/{id}", (request, path) -> answer(() -> json(delete(path.get("id")))))
                .on("GET", "/{id}/file", (request, path) -> answer(() -> download(path.get("id"))));
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    private interface Page {
        HttpResponse get() throws IOException;
    }

    private CompletionStage<HttpResponse> answer(Page page) {
        return Polling.guarded(() -> CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return page.get();
                    } catch (IOException e) {
                        return HttpResponse.message(500, "cannot use the folder " + folder + ": " + e);
                    }
                },
                Blocking.THREADS));
    }

    private static HttpResponse json(JsonNode json) {
        return HttpResponse.json(200, Json.bytes(json));
    }

    private synchronized List<ObjectNode> all() throws IOException {
        List<ObjectNode> all = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + ZIP)) {
                for (Path file : files) {
                    String name = String.valueOf(file.getFileName());
                    Instant at = Files.getLastModifiedTime(file).toInstant();
                    all.add(bundle(name.substring(0, name.length() - ZIP.length()), "Done", at)
                            .put("stopped_at", at.toString())
                            .put("size", Files.size(file)));
                }
            }
        }
        if (unfinished != null) {
            all.add(unfinished);
        }
        all.sort(Comparator.comparing(
                bundle -> Instant.parse(bundle.path("started_at").asText())));
        return all;
    }

    private static ObjectNode bundle(String id, String status, Instant started) {
        return Json.object()
                .put("id", id)
                .put("type", "Cluster")
                .put("status", status)
                .put("started_at", started.toString());
    }

    private static boolean is(@Nullable ObjectNode bundle, String field, String value) {
        return bundle != null && bundle.path(field).asText().equals(value);
    }

    private ObjectNode find(String id) throws IOException {
        return all().stream()
                .filter(bundle -> is(bundle, "id", id))
                .findFirst()
                .orElseThrow(() -> new Refusal(404, "there is no bundle '" + id + "' on the master that leads now"));
    }

    private synchronized ObjectNode create(String id, HttpRequest request) throws IOException {
        if (!ID.matcher(id).matches()) {
            throw new Refusal(400, "id '" + id + "': expected up to 64 letters, digits, '-' and '_'");
        }
        if (is(unfinished, "status", "InProgress")) {
            throw new Refusal(409, "another bundle is being collected; wait for it");
        }
        unfinished = null;
        if (Files.exists(folder.resolve(id + ZIP))) {
            throw new Refusal(409, "bundle '" + id + "' exists already");
        }
        if (all().size() >= MAX) {
            throw new Refusal(409, "this master has " + MAX + " bundles; delete one first");
        }
        Files.createDirectories(folder);
        HttpTransport open = new LoopbackTransport(door);
        HttpTransport asUser = request.headers()
                .first("Authorization")
                .<HttpTransport>map(field -> new AuthorizedTransport(open, field))
                .orElse(open);
        ObjectNode started = bundle(id, "InProgress", clock.now());
        unfinished = started;
        Daemons.start("diagnostics", () -> collect(id, started, asUser));
        return started;
    }

    private void collect(String id, ObjectNode started, HttpTransport transport) {
        Path part = folder.resolve("bundle.part");
        try {
            Files.deleteIfExists(part);
            writer.write(transport, part, "Collected by the leading master at " + clock.now() + ".\n");
            synchronized (this) {
                WholeFile.commit(part, folder.resolve(id + ZIP));
                unfinished = null;
            }
        } catch (IOException | RuntimeException e) {
            ObjectNode failed = started.deepCopy().put("status", "Failed");
            failed.putArray("errors").add(e.toString());
            synchronized (this) {
                unfinished = failed;
            }
        }
    }

    private synchronized ObjectNode delete(String id) throws IOException {
        ObjectNode bundle = find(id);
        if (is(bundle, "status", "InProgress")) {
            throw new Refusal(409, "bundle '" + id + "' is still being collected");
        }
        if (!Files.deleteIfExists(folder.resolve(id + ZIP))) {
            unfinished = null;
        }
        return bundle.deepCopy().put("status", "Deleted");
    }

    private HttpResponse download(String id) throws IOException {
        if (!is(find(id), "status", "Done")) {
            throw new Refusal(404, "bundle '" + id + "' has no file: it has failed or is still being collected");
        }
        return new HttpResponse.File(200, Headers.of("Content-Type", "application/zip"), folder.resolve(id + ZIP));
    }
}
