package io.slipway.backups;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.backups.file.BackupException;
import io.slipway.backups.file.BackupFile;
import io.slipway.backups.store.BackupStore;
import io.slipway.backups.store.StoredBackup;
import io.slipway.client.Backups;
import io.slipway.client.Backups.Requested;
import io.slipway.client.Backups.ScheduleChange;
import io.slipway.http.Headers;
import io.slipway.http.HttpError;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The API of scheduled backups, on the leader. Thread-safe. */
public final class BackupsApi implements HttpHandler {
    private static final String PATH = "/system/v1/backups";

    private static final Routes<BackupsApi> ROUTES = Routes.of(
            Route.of("getBackupStatus", "GET", PATH, Need.OPERATE, "Returns the state of scheduled backups.")
                    .returns(200, Backups.Status.class)
                    .by((api, request, path) -> api.status()),
            Route.of("runBackup", "POST", PATH, Need.OPERATE, "Starts a scheduled backup now.")
                    .returns(202, Requested.class)
                    .by((api, request, path) -> api.backups.request().thenApply(run -> json(202, new Requested(run)))),
            Route.of("readBackupsBack", "POST", PATH + "/read-back", Need.OPERATE, "Starts to read all backups back.")
                    .returns(202, Requested.class)
                    .by((api, request, path) ->
                            api.backups.requestReadBack().thenApply(run -> json(202, new Requested(run)))),
            Route.of("changeBackupSchedule", "PATCH", PATH + "/schedule", Need.ADMINISTER, "Sets the schedule.")
                    .reads(ScheduleChange.class)
                    .returns(200, Backups.Status.class)
                    .by((api, request, path) -> api.backups
                            .change(new ScheduleUpdate(body(request, ScheduleChange.class)))
                            .thenCompose(done -> api.status())),
            Route.of("deleteBackupSchedule", "DELETE", PATH + "/schedule", Need.ADMINISTER, "Switches backups off.")
                    .returns(200, Backups.Status.class)
                    .by((api, request, path) -> api.backups.switchOff().thenCompose(done -> api.status())),
            Route.of("putInstallerFiles", "PUT", PATH + "/installer", Need.ADMINISTER, "Adds the installer's files.")
                    .reads(Backups.InstallerFiles.class)
                    .returns(200, Backups.Status.class)
                    .by((api, request, path) ->
                            api.backups.keep(installer(request)).thenCompose(done -> api.status())),
            Route.of("listBackups", "GET", PATH + "/files", Need.OPERATE, "Lists the stored backups.")
                    .returns(200, Backups.Listing.class)
                    .by((api, request, path) -> api.backups.read(store -> json(
                            200,
                            new Backups.Listing(store.backups().stream()
                                    .map(StoredBackup::file)
                                    .toList())))),
            Route.of("fetchBackup", "GET", PATH + "/files/{name}", Need.ADMINISTER, "Returns a stored backup.")
                    .returns(200, "application/octet-stream")
                    .by((api, request, path) -> api.backups.read(store -> file(store, path.get("name")))));

    /** What it serves. */
    public static final Component COMPONENT =
            Component.of("backups", PATH).serves(ROUTES).measured("/system/v1");

    private static final int BODY_BYTES_MAX = 2 << 20;

    private final ScheduledBackups backups;
    private final Router router = ROUTES.router(this)
            .onFailure(JsonException.class, HttpError::invalidBody)
            .onFailure(BackupException.class, HttpError.as(422))
            .onFailure(IllegalArgumentException.class, HttpError.as(422));

    BackupsApi(ScheduledBackups backups) {
        this.backups = backups;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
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
        Backups.InstallerFiles sent = body(request, Backups.InstallerFiles.class);
        if (!sent.key().isEmpty()) {
            BackupFile.check(Base64.getDecoder().decode(sent.files()), "of the installer");
        }
        return new BackupRecord.Installer(sent.key(), sent.files());
    }

    private static <T> T body(HttpRequest request, Class<T> type) {
        if (request.body().length > BODY_BYTES_MAX) {
            throw new BackupException(
                    "the body has " + request.body().length + " bytes, expected at most " + BODY_BYTES_MAX);
        }
        return JsonCodec.PLAIN.read(ParsedBody.take(request, JsonNode.class, Json::parse), type);
    }

    private static HttpResponse json(int status, Object body) {
        return HttpResponse.json(status, JsonCodec.PLAIN.tree(body).toString());
    }
}
