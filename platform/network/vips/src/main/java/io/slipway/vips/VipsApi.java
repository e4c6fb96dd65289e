package io.slipway.vips;

import io.slipway.client.Vips;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.json.JsonCodec;
import io.slipway.vips.copy.VipChanges;
import io.slipway.vips.table.VipJson;
import io.slipway.vips.table.VipTable;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The virtual IPs over HTTP. Thread-safe.
 *
 * @param shown the part of a table that users see
 */
public record VipsApi(VipChanges changes, Supplier<Optional<NodeVips>> node, UnaryOperator<VipTable> shown)
        implements HttpHandler {
    /** Where a master or an agent reports on its own data path. */
    public static final String NODE = "/net/v1/vips/node";

    private static final String ALL = "/net/v1/vips";
    private static final String TABLE = "/net/v1/vips/table";

    private static final Routes<VipsApi> ROUTES = Routes.of(
            Route.of("awaitVips", "GET", VipChanges.PATH, Need.NODE, "Waits for changes of virtual IPs.")
                    .by((api, request, path) -> api.changes
                            .since(request.query().first("since").orElse(""))
                            .thenApply(VipsApi::json)),
            Route.of("listVips", "GET", ALL, Need.VIEW, "Lists the virtual IPs, as dcos-net does.")
                    .shows(Shows.OWN)
                    .returns(200, "[object]")
                    .by((api, request, path) -> api.page(request, VipJson::asDcosNet)),
            Route.of("getVipTable", "GET", TABLE, Need.VIEW, "Lists them with all backends, and labels without effect.")
                    .shows(Shows.OWN)
                    .returns(200, Vips.Table.class)
                    .by((api, request, path) -> api.page(request, VipJson::response)),
            Route.of("getVipConnections", "GET", NODE, Need.VIEW, "Lists this master's connections to virtual IPs.")
                    .follower(Follower.HERE)
                    .returns(200, Vips.Report.class)
                    .by((api, request, path) -> api.node
                            .get()
                            .map(VipsApi::report)
                            .orElseGet(() -> CompletableFuture.completedStage(json(Optional.empty())))));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("vips", ALL).serves(ROUTES);

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return ROUTES.router(this).handle(request);
    }

    /** The page {@link #NODE}. */
    public static CompletionStage<HttpResponse> report(NodeVips node) {
        return node.report().thenApply(report -> HttpResponse.json(200, JsonCodec.PLAIN.bytes(report)));
    }

    private CompletionStage<HttpResponse> page(HttpRequest request, Function<VipTable, ?> writer) {
        Sight sight = Sight.of(request);
        return CompletableFuture.completedStage(json(changes.table()
                .map(shown)
                .map(table -> sight.isLimited() ? table.ofOwners(sight::sees) : table)
                .map(writer)
                .map(JsonCodec.PLAIN::bytes)));
    }

    private static HttpResponse json(Optional<byte[]> body) {
        return body.isPresent()
                ? HttpResponse.json(200, body.get())
                : HttpResponse.message(503, "this master does not know the virtual IPs yet; try again in a moment");
    }
}
