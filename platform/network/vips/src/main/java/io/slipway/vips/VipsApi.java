package io.slipway.vips;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Shows;
import io.slipway.json.Json;
import io.slipway.vips.copy.VipChanges;
import io.slipway.vips.table.VipJson;
import io.slipway.vips.table.VipTable;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** The virtual IPs over HTTP. Thread-safe. */
public record VipsApi(VipChanges changes, Supplier<Optional<NodeVips>> node) implements HttpHandler {
    /** Where a master or an agent reports on its own data path. */
    public static final String NODE = "/net/v1/vips/node";

    private static final String ALL = "/net/v1/vips";
    private static final String TABLE = "/net/v1/vips/table";

    /** What it serves. */
    public static final Component COMPONENT = Component.of("vips", ALL)
            .serves("GET", VipChanges.PATH, Need.NODE, "virtual IPs for masters and agents")
            .serves("GET", ALL, Need.VIEW, "virtual IPs, as dcos-net lists them")
            .serves("GET", TABLE, Need.VIEW, "virtual IPs with all backends, and labels without effect")
            .serves("GET", NODE, Need.VIEW, "this master's connections to virtual IPs")
            .followers("", NODE, Follower.HERE)
            .shows(String.join("|", ALL, TABLE, NODE), Shows.NO_DEFINITIONS);

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return switch (request.path()) {
            case VipChanges.PATH ->
                changes.since(request.query().first("since").orElse("")).thenApply(VipsApi::json);
            case ALL -> page(VipJson::asDcosNet);
            case TABLE -> page(table -> VipJson.changes(VipTable.EMPTY, table));
            case NODE ->
                node.get()
                        .map(VipsApi::report)
                        .orElseGet(() -> CompletableFuture.completedStage(json(Optional.empty())));
            default ->
                CompletableFuture.completedStage(
                        HttpResponse.message(404, "expected " + ALL + ", " + TABLE + " or " + NODE));
        };
    }

    /** The page {@link #NODE}. */
    public static CompletionStage<HttpResponse> report(NodeVips node) {
        return node.report().thenApply(report -> HttpResponse.json(200, Json.bytes(report)));
    }

    private CompletionStage<HttpResponse> page(Function<VipTable, JsonNode> writer) {
        return CompletableFuture.completedStage(json(changes.table().map(writer).map(Json::bytes)));
    }

    private static HttpResponse json(Optional<byte[]> body) {
        return body.isPresent()
                ? HttpResponse.json(200, body.get())
                : HttpResponse.message(503, "this master does not know the virtual IPs yet; try again in a moment");
    }
}
