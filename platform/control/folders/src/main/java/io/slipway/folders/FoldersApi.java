package io.slipway.folders;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.access.permissions.Requester;
import io.slipway.client.Folders.FolderChange;
import io.slipway.client.Folders.Item;
import io.slipway.client.Folders.Listing;
import io.slipway.folders.ledger.Contents;
import io.slipway.folders.ledger.Entry;
import io.slipway.folders.ledger.Folder;
import io.slipway.folders.ledger.FolderId;
import io.slipway.folders.ledger.FolderRecord;
import io.slipway.folders.ledger.Ledger;
import io.slipway.folders.ledger.ObjectKey;
import io.slipway.folders.ledger.Preview;
import io.slipway.folders.ledger.Recording;
import io.slipway.folders.ledger.Stamp;
import io.slipway.http.HttpError;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.http.PathParameters;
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
import io.slipway.marathonapi.PathId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** {@code /slipway/v1/folders}; see {@code docs/ci/apply.md}. Thread-safe. */
public final class FoldersApi implements HttpHandler {
    private static final String PATH = "/slipway/v1/folders";
    private static final String ONE = PATH + "/{name}";
    private static final Parameter GROUP = Parameter.text("path", "The path of the folder.");
    private static final Target TARGET = (request, path) -> List.of(group(request));
    private static final Routes<FoldersApi> ROUTES = Routes.of(
            Route.of("listFolders", "GET", PATH, Need.VIEW, "Lists the applied folders with their objects.")
                    .shows(Shows.OWN)
                    .query(
                            Parameter.text(
                                    "path", "Only the objects at or below this path, and those that contain it."),
                            Parameter.flag("check", "Find out which objects were changed since. Default: true."))
                    .returns(200, Listing.class)
                    .by((api, request, path) -> api.list(request)),
            Route.of("recordFolder", "PATCH", ONE, Need.CHANGE, "Records what is applied, and renews a preview.")
                    .about(TARGET)
                    .query(GROUP, Parameter.flag("dryRun", "Only check it."))
                    .reads(FolderChange.class)
                    .returns(204)
                    .by((api, request, path) -> api.record(request, id(request, path))),
            Route.of("forgetFolder", "DELETE", ONE, Need.CHANGE, "Drops the records of a folder; its objects stay.")
                    .about(TARGET)
                    .query(GROUP)
                    .returns(204)
                    .by((api, request, path) -> api.change(204, ledger -> ledger.forget(id(request, path)))),
            Route.of("removePreview", "DELETE", ONE + "/preview", Need.CHANGE, "Removes a preview with its data.")
                    .about(TARGET)
                    .query(GROUP)
                    .returns(202)
                    .by((api, request, path) -> api.change(202, ledger -> ledger.end(id(request, path)))));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("folders", PATH).serves(ROUTES);

    private final Folders folders;
    private final Function<HttpRequest, String> users;
    private final Router router = ROUTES.router(this).onFailure(JsonException.class, HttpError::invalidBody);

    /** @param users the name of the sender of a request; empty without logins */
    public FoldersApi(Folders folders, Function<HttpRequest, String> users) {
        this.folders = folders;
        this.users = users;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    private static String group(HttpRequest request) {
        return request.query().first("path").orElse("/");
    }

    private static FolderId id(HttpRequest request, PathParameters path) {
        return FolderId.of(group(request), path.get("name"));
    }

    private CompletableFuture<HttpResponse> record(HttpRequest request, FolderId id) {
        FolderChange change =
                JsonCodec.PLAIN.read(ParsedBody.take(request, JsonNode.class, Json::parse), FolderChange.class);
        request.attached(Requester.class)
                .flatMap(who -> who.sender().previewPath())
                .filter(own -> change.preview().isEmpty() || !own.equals(id.group()))
                .ifPresent(own -> {
                    throw new ApiError(403, "this token is for the preview " + own + "; apply that with --preview");
                });
        String user = users.apply(request);
        boolean dryRun = request.query().flag("dryRun", false);
        return folders.cluster()
                .contents()
                .thenCompose(contents -> {
                    change.objects().stream() // here, so that the loop finds them in the cache
                            .filter(item -> item.digest().isPresent())
                            .forEach(item -> contents.fingerprint(new ObjectKey(item.kind(), item.id())));
                    return folders.change((ledger, now) -> {
                        Stamp stamp = new Stamp(now, user, change.commit(), change.buildUrl(), change.repository());
                        FolderRecord record = new Recording(ledger, id, change, stamp, contents).decide();
                        return dryRun ? Optional.empty() : Optional.of(record);
                    });
                })
                .thenApply(done -> HttpResponse.empty(204));
    }

    private CompletableFuture<HttpResponse> change(int status, Function<Ledger, FolderRecord> decide) {
        return folders.change((ledger, now) -> Optional.of(decide.apply(ledger)))
                .thenApply(done -> HttpResponse.empty(status));
    }

    private CompletableFuture<HttpResponse> list(HttpRequest request) {
        PathId within = PathId.absolute(group(request));
        Sight sight = Sight.of(request);
        boolean check = request.query().flag("check", true);
        return folders.read().thenCombineAsync(folders.cluster().contents(), (ledger, contents) -> {
            var rows = new ArrayList<io.slipway.client.Folders.Folder>();
            for (Folder folder : ledger.folders().values()) {
                FolderId id = folder.id();
                List<Item> objects = folder.entries().values().stream()
                        .filter(entry -> isShown(entry.key(), id, within, sight))
                        .map(entry -> row(entry, check ? state(entry, contents) : "unchecked"))
                        .toList();
                if (!objects.isEmpty() || (id.group().isWithin(within) && sees(sight, id.group()))) {
                    rows.add(new io.slipway.client.Folders.Folder(
                            id.name(),
                            id.path(),
                            folder.applied().response(),
                            folder.unfinished(),
                            folder.preview().map(Preview::response),
                            folders.left(id),
                            objects));
                }
            }
            rows.sort(
                    Comparator.comparing(io.slipway.client.Folders.Folder::path).thenComparing(row -> row.name()));
            return HttpResponse.json(200, JsonCodec.PLAIN.bytes(new Listing(rows)));
        });
    }

    private static boolean isShown(ObjectKey key, FolderId folder, PathId within, Sight sight) {
        PathId path = key.path().orElse(folder.group());
        boolean hasMembers = key.kind().equals("package") || key.kind().equals("compose");
        return sees(sight, path) && (path.isWithin(within) || (hasMembers && within.isWithin(path)));
    }

    private static boolean sees(Sight sight, PathId path) {
        return path.isRoot() ? !sight.isLimited() : sight.sees(path.toString());
    }

    private static String state(Entry entry, Contents contents) {
        if (entry.digest().isEmpty()) {
            return "applying";
        }
        return contents.fingerprint(entry.key())
                .map(now -> now.equals(Contents.ABSENT)
                        ? "removed"
                        : entry.fingerprint().orElse(now).equals(now)
                                ? "applied"
                                : entry.claimed() ? "applying" : "changed")
                .orElse("unchecked");
    }

    private static Item row(Entry entry, String state) {
        return new Item(
                entry.key().kind(),
                entry.key().id(),
                entry.file(),
                entry.digest(),
                entry.created(),
                entry.notes(),
                entry.applied().response(),
                state);
    }
}
