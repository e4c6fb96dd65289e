package io.slipway.backups;

import io.slipway.backups.file.BackupException;
import io.slipway.backups.file.BackupFile;
import io.slipway.backups.store.BackupStore;
import io.slipway.backups.store.StoredBackup;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.membership.RetryResponses;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.loop.Failures;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** The API of scheduled backups, on the leader; {@code docs/cluster/backups.md} lists its routes. Thread-safe. */
public final class BackupsApi implements HttpHandler {
    private static final String PATH = "/system/v1/backups";

    /** What it serves. */
    public static final Component COMPONENT = Component.of("backups", PATH)
            .serves("GET POST", PATH, Need.OPERATE, "the state of scheduled backups, and taking one now")
            .serves("GET", PATH + "/files", Need.OPERATE, "the list of backups")
            .serves("GET PUT PATCH DELETE", PATH + "/**", Need.ADMINISTER, "the schedule of backups, and their content")
            .measured("/system/v1");

    private static final int BODY_BYTES_MAX = 2 << 20;

    private final ScheduledBackups backups;
    private final Router router;

    private record Requested(long run) {}

    private record Listed(List<StoredBackup> backups) {}

    BackupsApi(ScheduledBackups backups) {
        this.backups = backups;
        this.router = new Router()
                .on("GET", PATH, (request, path) -> status())
                .on("POST", PATH, (request, path) -> backups.request().thenApply(run -> json(202, new Requested(run))))
                .on(
                        "PATCH",
                        PATH + "/schedule",
                        (request, path) -> backups.change(body(request, ScheduleChange.class))
                                .thenCompose(done -> status()))
                .on(
                        "DELETE",
                        PATH + "/schedule",
                        (request, path) -> backups.switchOff().thenCompose(done -> status()))
                .on(
                        "PUT",
                        PATH + "/installer",
                        (request, path) -> backups.keep(installer(request)).thenCompose(done -> status()))
                .on(
                        "GET",
                        PATH + "/files",
                        (request, path) -> backups.read(store -> json(200, new Listed(store.backups()))))
                .on(
                        "GET",
                        PATH + "/files/{name}",
                        (request, path) -> backups.read(store -> file(store, path.get("name"))));
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        return CompletableFuture.completedFuture(request)
                .<HttpResponse>thenCompose(it -> router.handle(it).thenApply(response -> response))
                .exceptionally(BackupsApi::refusal);
    }

    private CompletableFuture<HttpResponse> status() {
        return backups.status().thenApply(status -> json(200, status));
    }

    private static HttpResponse file(BackupStore store, String name) {
        return store.backups().stream().anyMatch(backup -> backup.name().equals(name))
                ? new HttpResponse.Full(200, Headers.of("Content-Type", "application/octet-stream"), store.get(name))
                : HttpResponse.message(404, "there is no backup '" + name + "'; 'slipway backup list' shows them");
    }

    private static BackupRecord.Installer installer(HttpRequest request) {
        BackupRecord.Installer sent = body(request, BackupRecord.Installer.class);
        if (!sent.key().isEmpty()) {
            BackupFile.check(Base64.getDecoder().decode(sent.files()), "of the installer");
        }
        return sent;
    }

    private static <T> T body(HttpRequest request, Class<T> type) {
        if (request.body().length > BODY_BYTES_MAX) {
            throw new BackupException(
                    "the body has " + request.body().length + " bytes, expected at most " + BODY_BYTES_MAX);
        }
        return JsonCodec.PLAIN.read(request.body(), type);
    }

    private static HttpResponse json(int status, Object body) {
        return HttpResponse.json(status, JsonCodec.PLAIN.tree(body).toString());
    }

    private static HttpResponse refusal(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        String message = String.valueOf(cause.getMessage());
        if (cause instanceof NotLeadingException) {
            return RetryResponses.notLeading(message);
        }
        if (cause instanceof JsonException) {
            return HttpResponse.message(400, "the body cannot be read: " + message);
        }
        if (cause instanceof BackupException || cause instanceof IllegalArgumentException) {
            return HttpResponse.message(422, message);
        }
        throw new CompletionException(cause);
    }
}
