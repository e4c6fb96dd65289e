package io.slipway.pipeline.timeseries.ingest.files;

import io.slipway.pipeline.timeseries.http.Endpoint;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.ingest.files.mapping.Options;
import io.slipway.pipeline.timeseries.ingest.files.mapping.TableException;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.runtime.loop.Daemons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The requests below {@value #PREFIX}: a client uploads a file in parts, has it checked, and then loaded. Files that
 * nobody asks about are deleted after an hour. Thread-safe.
 */
public final class FilesApi implements Endpoint, AutoCloseable {
    /** The path of all files. */
    public static final String PREFIX = "/api/v1/files";

    private static final int MAX_FILES = 20;
    private static final int THREADS = 2;
    private static final long SPARE_BYTES = 64L * 1024 * 1024;
    private static final Duration UNUSED = Duration.ofHours(1);

    private record Entry(Upload upload, long usedMs) {}

    private final Store store;
    private final InstantSource clock;
    private final Path folder;
    private final Map<String, Entry> uploads = new LinkedHashMap<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS, Daemons.named("load"));

    /** @param folder for the files while they are used */
    public FilesApi(Store store, InstantSource clock, Path folder) {
        this.store = store;
        this.clock = clock;
        this.folder = folder;
    }

    @Override
    public Response respond(Request request) {
        String[] parts = request.path().substring(PREFIX.length()).split("/", -1);
        String id = parts.length < 2 ? "" : parts[1];
        String action = parts.length < 3 ? "" : parts[2];
        try {
            if (id.isEmpty()) {
                return request.method().equals("POST") ? create(request) : notAllowed(request);
            }
            Upload upload = find(id);
            if (upload == null || parts.length > 3) {
                return Response.error(404, "there is no file " + id + "; upload it with POST " + PREFIX + "?name=NAME");
            }
            return switch (request.method() + " " + action) {
                case "GET " -> Response.json(200, upload.report());
                case "POST " -> append(upload, request);
                case "DELETE " -> delete(id, upload);
                case "POST check" -> start(upload, new Options(request.query()), upload::check);
                case "POST load" -> start(upload, new Options(request.query()), upload::load);
                case "POST unload" -> start(upload, new Options(request.query()), upload::unload);
                default -> notAllowed(request);
            };
        } catch (TableException e) {
            return Response.errors(400, e.problems());
        } catch (IOException e) {
            return Response.error(507, "cannot keep the file: " + e.getMessage());
        }
    }

    private static Response notAllowed(Request request) {
        return Response.error(
                405,
                request.path() + " does not support " + request.method() + ", expected POST " + PREFIX
                        + ", or GET, POST, DELETE, POST check, POST load or POST unload of a file");
    }

    private Response create(Request request) throws IOException {
        String name = request.query().getOrDefault("name", "");
        if (name.isBlank() || name.length() > 200) {
            return Response.error(400, "the parameter name is '" + name + "', expected the name of the file");
        }
        String id = UUID.randomUUID().toString();
        var upload =
                new Upload(id, folder.resolve("upload-" + id), name.substring(name.lastIndexOf('/') + 1), store, clock);
        synchronized (uploads) {
            deleteUnused();
            if (uploads.size() == MAX_FILES) {
                return Response.error(503, MAX_FILES + " files are being loaded; try again later");
            }
            uploads.put(id, new Entry(upload, clock.millis()));
        }
        return append(upload, new Request("POST", request.path(), Map.of("offset", "0"), request.body()));
    }

    private void deleteUnused() throws IOException {
        long limit = clock.millis() - UNUSED.toMillis();
        for (Iterator<Entry> all = uploads.values().iterator(); all.hasNext(); ) {
            Entry entry = all.next();
            if (entry.usedMs() < limit) {
                all.remove();
                entry.upload().delete();
            }
        }
    }

    private @Nullable Upload find(String id) {
        synchronized (uploads) {
            Entry entry = uploads.computeIfPresent(id, (key, old) -> new Entry(old.upload(), clock.millis()));
            return entry == null ? null : entry.upload();
        }
    }

    private Response append(Upload upload, Request request) throws IOException {
        String offset = request.query().getOrDefault("offset", "");
        if (!offset.matches("\\d{1,18}")) {
            return Response.error(400, "the parameter offset is '" + offset + "', expected the position of this part");
        }
        if (Files.getFileStore(folder).getUsableSpace() < request.body().length + SPARE_BYTES) {
            return Response.error(507, "there is no room for the file on the disk of this program");
        }
        long bytes = upload.append(Long.parseLong(offset), request.body());
        return bytes < 0
                ? Response.error(409, "the file is in use, or offset " + offset + " is beyond its end")
                : Response.json(200, upload.report());
    }

    private Response delete(String id, Upload upload) throws IOException {
        synchronized (uploads) {
            uploads.remove(id);
        }
        upload.delete();
        return Response.empty(204);
    }

    private Response start(Upload upload, Options options, Consumer<Options> work) {
        if (!upload.begin()) {
            return Response.error(409, "the file is being checked or loaded; wait until that has ended");
        }
        threads.execute(() -> work.accept(options));
        return Response.json(202, upload.report());
    }

    /** Ends work in progress and deletes all files. */
    @Override
    public void close() {
        threads.shutdownNow();
        synchronized (uploads) {
            for (Entry entry : new TreeMap<>(uploads).values()) {
                try {
                    entry.upload().delete();
                } catch (IOException e) {
                    throw new UncheckedIOException("cannot delete an uploaded file", e);
                }
            }
            uploads.clear();
        }
    }
}
