package io.slipway.frontdoor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Shows;
import io.slipway.json.Json;
import io.slipway.replication.LogException;
import io.slipway.runtime.version.Build;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * {@code GET /system/v1/about}: the version, the id and name of the cluster, and which features are on. {@code
 * cluster_id} is missing as long as this master does not know it, and {@code certificate_expires} without TLS.
 * Thread-safe.
 */
public final class AboutApi implements HttpHandler {
    private static final String PATH = "/system/v1/about";

    /** What it serves. */
    public static final Component COMPONENT = Component.of("about", PATH)
            .serves("GET", PATH, Need.VIEW, "version, id and features of the cluster")
            .followers("", PATH, Follower.HERE)
            .shows(PATH, Shows.NO_DEFINITIONS);

    private final Router router = new Router().on("GET", PATH, (request, path) -> answer());
    private final Supplier<String> cluster;
    private final String name;
    private final boolean auth;
    private final boolean tls;
    private final BooleanSupplier severalMasters;
    private final Supplier<Optional<Instant>> certificateEnd;

    /**
     * @param cluster the id of the cluster; empty when it is not known yet
     * @param name its name for people
     * @param auth whether users must log in
     * @param tls whether the front door uses TLS
     * @param severalMasters whether the log has more than one member now
     * @param certificateEnd when the present certificate of this master expires
     */
    public AboutApi(
            Supplier<String> cluster,
            String name,
            boolean auth,
            boolean tls,
            BooleanSupplier severalMasters,
            Supplier<Optional<Instant>> certificateEnd) {
        this.certificateEnd = certificateEnd;
        this.cluster = cluster;
        this.name = name;
        this.auth = auth;
        this.tls = tls;
        this.severalMasters = severalMasters;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    private CompletionStage<HttpResponse> answer() {
        ObjectNode about = Json.object().put("version", Build.VERSION);
        if (!Build.own().commit().isEmpty()) {
            about.put("commit", Build.own().commit());
        }
        String id = cluster.get();
        if (!id.isEmpty()) {
            about.put("cluster_id", id);
        }
        about.put("cluster_name", name);
        certificateEnd.get().ifPresent(end -> about.put("certificate_expires", end.toString()));
        try {
            about.putObject("features")
                    .put("auth", auth)
                    .put("tls", tls)
                    .put("several_masters", severalMasters.getAsBoolean())
                    .put("packages", true); // on every master
        } catch (LogException e) {
            return CompletableFuture.completedFuture(HttpResponse.message(503, String.valueOf(e.getMessage())));
        }
        return CompletableFuture.completedFuture(HttpResponse.json(200, about.toString()));
    }
}
