package io.slipway.volumes.backups;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.client.Backups;
import io.slipway.client.Backups.Coverage;
import io.slipway.client.Backups.ResticAccess;
import io.slipway.client.Backups.UnableNodes;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.http.RetryResponses;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.health.Problem;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;

/** {@code /system/v1/backups/data}. Thread-safe. */
public final class DataBackupsApi implements HttpHandler {
    private static final String PATH = "/system/v1/backups/data";
    private static final Parameter APP = Parameter.text("app", "The app of the volume; in a list also a group.");
    private static final Parameter ORIGIN = Parameter.text("origin", "The volume, as the list names it.");

    private static final Routes<DataBackupsApi> ROUTES = Routes.of(
            Route.of("listData", "GET", PATH, Need.VIEW, "Lists all that has data, with its last good backup.")
                    .shows(Shows.OWN)
                    .query(APP)
                    .returns(200, Backups.Data.class)
                    .by((api, request, path) -> api.list(request)),
            Route.of(
                            "setVolumeBackups",
                            "PUT",
                            PATH + "/schedule",
                            Need.ADMINISTER,
                            "Switches backups of volumes on or off.")
                    .reads(Coverage.class)
                    .returns(200, UnableNodes.class)
                    .by((api, request, path) -> api.set(request)),
            Route.of("listVolumeSnapshots", "GET", PATH + "/snapshots", Need.CHANGE, "Lists the backups of a volume.")
                    .about((request, path) -> List.of(app(request).toString()))
                    .query(APP, ORIGIN)
                    .returns(200, Backups.Snapshots.class)
                    .by((api, request, path) -> api.find(request)
                            .thenApply(found -> json(new Backups.Snapshots(
                                    found.snapshots().stream()
                                            .map(DataListing::snapshot)
                                            .toList(),
                                    List.copyOf(found.damaged().keySet()))))),
            Route.of(
                            "revealVolumePassword",
                            "POST",
                            PATH + "/password",
                            Need.ADMINISTER,
                            "Returns what restic needs to open the backups of a volume.")
                    .query(APP, ORIGIN)
                    .returns(200, ResticAccess.class)
                    .by((api, request, path) -> api.find(request)
                            .thenApply(found -> json(new ResticAccess(
                                    found.repository().url(), found.repository().password())))));

    /** What it serves. */
    public static final Component COMPONENT =
            Component.of("volume-backups", PATH).serves(ROUTES).measured("/system/v1");

    private final VolumeBackups backups;
    private final Router router = ROUTES.router(this)
            .onFailure(NotLeadingException.class, RetryResponses::unavailable)
            .onFailure(RejectedExecutionException.class, RetryResponses::unavailable);

    public DataBackupsApi(VolumeBackups backups) {
        this.backups = backups;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    private static PathId app(HttpRequest request) {
        return PathId.absolute(request.query().first("app").orElse("/"));
    }

    private static HttpResponse json(Object body) {
        return HttpResponse.json(200, JsonCodec.PLAIN.bytes(body));
    }

    private CompletionStage<HttpResponse> list(HttpRequest request) {
        Sight sight = Sight.of(request);
        PathId path = app(request);
        return backups.list(app -> sight.sees(app) && PathId.absolute(app).isWithin(path))
                .thenApplyAsync(DataBackupsApi::json);
    }

    private CompletionStage<HttpResponse> set(HttpRequest request) {
        try {
            Coverage wanted =
                    JsonCodec.PLAIN.read(ParsedBody.take(request, JsonNode.class, Json::parse), Coverage.class);
            return backups.set(wanted.volumes())
                    .thenApply(unable -> json(
                            new UnableNodes(unable.stream().map(Problem::cause).toList())));
        } catch (JsonException e) {
            throw ApiError.badRequest(String.valueOf(e.getMessage()));
        }
    }

    private CompletableFuture<VolumeBackups.Stored> find(HttpRequest request) {
        return backups.find(
                app(request).toString(), request.query().first("origin").orElse(""));
    }
}
