package io.slipway.universe.edge;

import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;

/**
 * Keeps the cluster's last answers in files. An agent that has no master restarts a task under the same id, and the
 * program then starts from them. Thread-safe.
 */
final class LastAnswers implements HttpTransport {
    private final HttpTransport cluster;
    private final Path folder;
    private volatile boolean replays;

    /** @param folder private, because certificates are among the answers; it exists if this task has run before */
    LastAnswers(HttpTransport cluster, Path folder) throws IOException {
        this.cluster = cluster;
        this.replays = Files.isDirectory(folder);
        this.folder = Files.createDirectories(folder);
    }

    /** Copies the answers of an earlier run, if there are any. */
    static void inherit(Path earlier, Path folder) throws IOException {
        if (Files.isDirectory(earlier)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(earlier)) {
                for (Path file : files) {
                    WholeFile.replace(
                            Files.createDirectories(folder).resolve(file.getFileName()), Files.readAllBytes(file));
                }
            }
        }
    }

    /** From now on all requests go to the cluster. */
    void stopReplaying() {
        replays = false;
    }

    @Override
    public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
        if (!request.method().equals("GET") || request.query().first("version").isPresent()) {
            return cluster.send(request);
        }
        Path file = folder.resolve(
                Sha256.of(request.path() + "?" + request.query().first("list").orElse("")));
        if (replays && Files.exists(file)) {
            try {
                byte[] body = Files.readAllBytes(file);
                return CompletableFuture.completedFuture(
                        body.length == 0 ? HttpResponse.message(404, "not found") : HttpResponse.json(200, body));
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        }
        return cluster.send(request).thenApply(response -> {
            if (response.status() == 200 || response.status() == 404) {
                keep(file, response.status() == 200 ? response.body() : new byte[0]);
            }
            return response;
        });
    }

    private synchronized void keep(Path file, byte[] body) {
        try {
            WholeFile.replace(file, body);
        } catch (IOException e) {
            LoggerFactory.getLogger(LastAnswers.class)
                    .warn("cannot write {}, which a restart without masters needs: {}", file, e.toString());
        }
    }

    @Override
    public StreamHandle stream(HttpRequest request, StreamListener listener) {
        return cluster.stream(request, listener);
    }
}
