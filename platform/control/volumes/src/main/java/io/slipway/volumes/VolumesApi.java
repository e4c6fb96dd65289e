package io.slipway.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.client.Volumes;
import io.slipway.client.Volumes.Listing;
import io.slipway.client.Volumes.Renaming;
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
import io.slipway.http.paths.Target;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.NamedVolume;
import io.slipway.marathonapi.PathId;
import io.slipway.master.Master;
import io.slipway.mesosapi.agent.VolumeCalls;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.metrics.Meter;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.operations.VolumeOperations;
import io.slipway.volumes.backups.VolumeBackups;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * {@code /slipway/v1/volumes}; see {@code docs/apps/volumes.md}. Permissions depend on the parameter {@code app}, so
 * volumes and transfers are only looked for among those of this app. Thread-safe.
 */
public final class VolumesApi implements HttpHandler, AutoCloseable {
    private static final String PATH = "/slipway/v1/volumes";

    private static final String TRANSFER = PATH + "/transfers/{id}";
    private static final Parameter APP = Parameter.text("app", "The app, pod or group that has the volume.");
    private static final Parameter AGENT = Parameter.text("agentId", "Only the volumes on this agent.");
    private static final Target OWNER = (request, path) -> List.of(app(request).toString());

    private static final Routes<VolumesApi> ROUTES = Routes.of(
            Route.of("listVolumes", "GET", PATH, Need.VIEW, "Lists persistent volumes and their usage.")
                    .shows(Shows.OWN)
                    .query(APP, AGENT, Parameter.flag("usage", "With false, their use is not measured."))
                    .returns(200, Listing.class)
                    .by((api, request, path) -> api.list(request)),
            Route.of("deleteVolume", "DELETE", PATH, Need.CHANGE, "Deletes an unused volume with its data.")
                    .about(OWNER)
                    .query(APP, AGENT, Parameter.text("id", "The id of the volume."))
                    .returns(200, Volumes.Volume.class)
                    .by((api, request, path) -> api.remove(request)),
            Route.of("renameVolume", "PATCH", PATH, Need.CHANGE, "Gives a volume a name in its group.")
                    .about(OWNER)
                    .query(APP)
                    .reads(Renaming.class)
                    .returns(200, Renaming.class)
                    .by((api, request, path) -> api.rename(request)),
            Route.of(
                            "findEngineVolumes",
                            "GET",
                            PATH + "/engine",
                            Need.CHANGE,
                            "Finds the nodes whose engines have a volume of this name.")
                    .about(OWNER)
                    .query(APP, Parameter.text("name", "Its name in the engine."))
                    .returns(200, Volumes.EngineVolumes.class)
                    .by((api, request, path) -> new EngineSearch(api.catalog)
                            .find(request.query().first("name").orElse(""))
                            .thenApply(VolumesApi::json)),
            Route.of(
                            "startTransfer",
                            "PUT",
                            TRANSFER,
                            Need.CHANGE,
                            "Starts to create, back up, restore or move a volume.")
                    .about((request, path) ->
                            apps(request).map(PathId::toString).toList())
                    .query(APP, Parameter.text("backupOf", "The app whose backup is restored, if it is another."))
                    .reads(Volumes.Order.class)
                    .returns(200, Volumes.Progress.class)
                    .by((api, request, path) -> api.start(request, path.get("id"))),
            Route.of("getTransfer", "GET", TRANSFER, Need.CHANGE, "Returns the state of a transfer.")
                    .about(OWNER)
                    .query(APP)
                    .returns(200, Volumes.Progress.class)
                    .by((api, request, path) -> status(api.transfer(request, path.get("id")))),
            Route.of("cancelTransfer", "DELETE", TRANSFER, Need.CHANGE, "Cancels a transfer.")
                    .about(OWNER)
                    .query(APP)
                    .returns(200, Volumes.Progress.class)
                    .by((api, request, path) -> cancel(api.transfer(request, path.get("id")))),
            Route.of("readTransfer", "GET", TRANSFER + "/data", Need.CHANGE, "Returns the next part of a backup.")
                    .about(OWNER)
                    .query(APP, Parameter.whole("from", "Where to go on; at first 0."))
                    .returns(200, "object")
                    .by((api, request, path) ->
                            api.transfer(request, path.get("id")).download(number(request, "from"))),
            Route.of("writeTransfer", "POST", TRANSFER + "/data", Need.CHANGE, "Sends the next part of a restore.")
                    .about(OWNER)
                    .query(APP, Parameter.whole("at", "Where to go on; at first 0."))
                    .reads("object")
                    .returns(200, "object")
                    .by((api, request, path) ->
                            api.transfer(request, path.get("id")).upload(number(request, "at"), request.body())));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("volumes", PATH).serves(ROUTES);

    public static final List<Meter> METERS = List.of(Meter.counter(
            "volumes.transfers", "Backups, restores and moves of volumes that have ended.", "kind", "outcome"));

    private static final int RUNNING_MAX = 8;
    private static final int REMEMBERED_MAX = 200;

    private final ComponentContext context;
    private final VolumeCatalog catalog;
    private final Router router = ROUTES.router(this)
            .onFailure(NotLeadingException.class, RetryResponses::unavailable)
            .onFailure(RejectedExecutionException.class, RetryResponses::unavailable);
    private final Map<String, Transfer> transfers = new LinkedHashMap<>();

    /**
     * @param agents finds the API of an agent by its id
     * @param executor runs the steps of transfers
     */
    public VolumesApi(
            ComponentContext context,
            Scheduler scheduler,
            Master master,
            Function<String, CompletionStage<Optional<HttpHandler>>> agents,
            VolumeBackups backups,
            Executor executor) {
        this.context = context;
        this.catalog = new VolumeCatalog(scheduler, master, agents, backups, executor);
        backups.workWith(new CatalogNodes(catalog));
        context.metrics().declare(METERS);
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    private static PathId app(HttpRequest request) {
        return PathId.absolute(request.query().first("app").orElse("/"));
    }

    /** Returns the apps whose data a transfer reads or replaces. */
    private static Stream<PathId> apps(HttpRequest request) {
        return Stream.concat(Stream.of(app(request)), request.query().first("backupOf").map(PathId::absolute).stream())
                .distinct();
    }

    private static long number(HttpRequest request, String name) {
        return request.query()
                .first(name)
                .filter(text -> text.matches("\\d{1,18}"))
                .map(Long::valueOf)
                .orElseThrow(
                        () -> ApiError.badRequest("expected a number as the parameter '" + name + "', at first 0"));
    }

    private static HttpResponse json(Object body) {
        return HttpResponse.json(200, JsonCodec.PLAIN.bytes(body));
    }

    private CompletionStage<HttpResponse> list(HttpRequest request) {
        Sight sight = Sight.of(request);
        PathId path = app(request);
        Predicate<String> on =
                agent -> request.query().first("agentId").orElse(agent).equals(agent);
        return catalog.find(path, request.query().flag("usage", true), on)
                .thenApply(found -> json(new Listing(
                        found.items().stream()
                                .map(VolumeCatalog.Item::row)
                                .filter(row -> sight.sees(row.app()))
                                .toList(),
                        running().stream()
                                .filter(one -> one.app().isWithin(path)
                                        && sight.sees(one.app().toString()))
                                .map(Transfer::status)
                                .toList(),
                        found.warnings(),
                        true)));
    }

    private synchronized List<Transfer> running() {
        return transfers.values().stream().filter(one -> !one.hasEnded()).toList();
    }

    private void requireIdle(PathId app) {
        running().stream().filter(one -> one.concerns(app)).findFirst().ifPresent(one -> {
            throw new ApiError(
                    409,
                    "a " + one.order().kind() + " of " + one.order().volume()
                            + " is under way; try again when it has ended");
        });
    }

    /** The check comes before the search, which would show the copy of a running move as an orphan. */
    private CompletionStage<HttpResponse> remove(HttpRequest request) {
        PathId app = app(request);
        requireIdle(app);
        return catalog.of(app).thenCompose(found -> {
            requireIdle(app);
            VolumeCatalog.Item item = found.get(
                    request.query().first("id").orElse(""),
                    request.query().first("agentId").orElse(null));
            Volumes.Volume row = item.row();
            VolumeOperations.Known known = item.known();
            CompletableFuture<?> removed = known == null
                    ? catalog.agent(row.agentId(), row.host())
                            .call(
                                    "delete",
                                    new VolumeCalls.Delete(found.framework(), row.id()),
                                    VolumeCalls.Delete.class)
                    : catalog.scheduler()
                            .volumes(all -> item.isAbsent() && known.tasks().isEmpty()
                                    ? all.forget(known.location())
                                    : all.remove(known.location()));
            return removed.thenApply(done -> {
                context.events().log("volume-removed", "app", row.app(), "volume", row.id(), "host", row.host());
                return json(row);
            });
        });
    }

    private CompletionStage<HttpResponse> rename(HttpRequest request) {
        Renaming wanted = body(request, Renaming.class);
        return catalog.of(app(request))
                .thenCompose(found -> {
                    VolumeOperations.Known known = Objects.requireNonNull(found.only(Volumes.Volume::isRecorded)
                            .get(wanted.id(), null)
                            .known());
                    known.users().forEach(reviewOf(request)::checkVolumesOf);
                    reviewOf(request).checkEnding(Set.of(groupOf(wanted.name())));
                    return catalog.scheduler().volumes(all -> all.naming().rename(wanted.id(), wanted.name()));
                })
                .thenApply(volume -> {
                    context.events()
                            .log(
                                    "volume-renamed",
                                    "app",
                                    volume.app().toString(),
                                    "volume",
                                    wanted.id(),
                                    "name",
                                    wanted.name());
                    return json(wanted);
                });
    }

    private static PathId groupOf(String name) {
        if (!name.startsWith("/") || !NamedVolume.isValid(name)) {
            throw ApiError.badRequest("name '" + name
                    + "': expected a group and up to 100 letters, digits and _.-, such as /shop/uploads");
        }
        return NamedVolume.groupOf(name);
    }

    private static ChangeReview reviewOf(HttpRequest request) {
        return request.attached(ChangeReview.class).orElse(ChangeReview.NONE);
    }

    private TransferCore work(HttpRequest request, Transfer transfer, VolumeCatalog.Found found) {
        Volumes.Order order = transfer.order();
        String unique = context.ids().hex(4);
        if (!order.kind().equals("create")) {
            return new TransferRun(
                    order, found, reviewOf(request), context.clock().now(), unique);
        }
        if (!groupOf(order.volume()).equals(transfer.app())) {
            throw ApiError.badRequest(order.volume() + " is not in the group " + transfer.app());
        }
        if (order.engine() != null) { // the volumes of an engine may be anybody's
            reviewOf(request).checkEnding(Set.of(PathId.ROOT));
        }
        reviewOf(request).checkNewVolume(transfer.app());
        return new Creation(
                order,
                transfer.app(),
                found.framework(),
                catalog.scheduler().snapshot().volumes(),
                unique);
    }

    private CompletionStage<HttpResponse> start(HttpRequest request, String id) {
        if (!id.matches("[\\w-]{16,64}")) {
            throw ApiError.badRequest("id '" + id + "': expected 16 to 64 random letters and digits, such as a UUID");
        }
        Transfer transfer = new Transfer(id, app(request), order(request), context.clock());
        return catalog.of(transfer.app()).thenCompose(found -> {
            review(request);
            return status(begin(id, transfer, () -> work(request, transfer, found)));
        });
    }

    /**
     * Data can hold the app's secrets and decide what it runs, so it needs the permission for commands in its
     * tasks.
     */
    private void review(HttpRequest request) {
        apps(request)
                .filter(app -> !app.isRoot())
                .flatMap(app -> catalog.scheduler().snapshot().root().runSpec(app).stream())
                .forEach(reviewOf(request)::checkVolumesOf);
    }

    private static Volumes.Order order(HttpRequest request) {
        Volumes.Order order = body(request, Volumes.Order.class);
        if (!order.kind().matches("backup|restore|move|create|accept")) {
            throw ApiError.badRequest(
                    "kind '" + order.kind() + "': expected backup, restore or move, or create or accept");
        }
        Volumes.FromBackup backup = order.backup();
        if (backup != null && (!order.kind().equals("restore") || order.from() != null)) {
            throw ApiError.badRequest("the field backup is only for a restore without the field from");
        }
        if (backup != null && apps(request).noneMatch(app -> app.toString().equals(backup.app()))) {
            throw ApiError.badRequest("the backup is of " + backup.app() + "; name that in the parameter backupOf");
        }
        return order;
    }

    private static <T> T body(HttpRequest request, Class<T> type) {
        try {
            return JsonCodec.PLAIN.read(ParsedBody.take(request, JsonNode.class, Json::parse), type);
        } catch (JsonException e) {
            throw ApiError.badRequest(String.valueOf(e.getMessage()));
        }
    }

    /** A repeated request gets the transfer of the first. */
    private synchronized Transfer begin(String id, Transfer transfer, Supplier<TransferCore> work) {
        String key = transfer.app() + " " + id;
        Transfer first = transfers.get(key);
        if (first != null) {
            return first;
        }
        requireIdle(transfer.app());
        if (running().size() >= RUNNING_MAX) {
            throw new ApiError(429, RUNNING_MAX + " volumes are being copied already; try again later");
        }
        TransferCore core = work.get();
        if (transfers.size() >= REMEMBERED_MAX) {
            transfers.values().stream().filter(Transfer::hasEnded).findFirst().ifPresent(transfers.values()::remove);
        }
        transfers.put(key, transfer);
        new TransferShell(core, transfer, catalog, context).start();
        return transfer;
    }

    private synchronized Transfer transfer(HttpRequest request, String id) {
        review(request);
        Transfer transfer = transfers.get(app(request) + " " + id);
        if (transfer == null) {
            throw new ApiError(
                    404,
                    "this leader does not know the transfer, which has ended with the leader before."
                            + " No data is lost; 'slipway volume list' shows whether it took effect");
        }
        return transfer;
    }

    private static CompletionStage<HttpResponse> status(Transfer transfer) {
        return CompletableFuture.completedStage(json(transfer.status()));
    }

    private static CompletionStage<HttpResponse> cancel(Transfer transfer) {
        transfer.cancel();
        return status(transfer);
    }

    @Override
    public void close() {
        running().forEach(Transfer::cancel);
    }
}
