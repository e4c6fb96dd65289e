package io.slipway.frontdoor;

import io.slipway.client.About;
import io.slipway.client.About.Features;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.json.JsonCodec;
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

    private static final Routes<AboutApi> ROUTES = Routes.of(
            Route.of("getAbout", "GET", PATH, Need.VIEW, "Returns the version, id and features of the cluster.")
                    .follower(Follower.HERE)
                    .shows(Shows.NO_DEFINITIONS)
                    .returns(200, About.class)
                    .by((api, request, path) -> api.answer()));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("about", PATH).serves(ROUTES);

    private final Router router = ROUTES.router(this);
    private final Supplier<String> cluster;
    private final String name;
    private final boolean auth;
    private final boolean tls;
    private final boolean taskTokens;
    private final BooleanSupplier severalMasters;
    private final Supplier<Optional<Instant>> certificateEnd;

    /**
     * @param cluster the id of the cluster; empty when it is not known yet
     * @param name its name for people
     * @param auth whether users must log in
     * @param tls whether the front door uses TLS
     * @param taskTokens whether each task gets a token for the API
     * @param severalMasters whether the log has more than one member now
     * @param certificateEnd when the present certificate of this master expires
     */
    public AboutApi(
            Supplier<String> cluster,
            String name,
            boolean auth,
            boolean tls,
            boolean taskTokens,
            BooleanSupplier severalMasters,
            Supplier<Optional<Instant>> certificateEnd) {
        this.certificateEnd = certificateEnd;
        this.cluster = cluster;
        this.name = name;
        this.auth = auth;
        this.tls = tls;
        this.taskTokens = taskTokens;
        this.severalMasters = severalMasters;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    private CompletionStage<HttpResponse> answer() {
        try {
            About about = new About(
                    Build.VERSION,
                    Optional.of(Build.own().commit()).filter(commit -> !commit.isEmpty()),
                    Optional.of(cluster.get()).filter(id -> !id.isEmpty()),
                    name,
                    certificateEnd.get(),
                    new Features(auth, tls, severalMasters.getAsBoolean(), Optional.of(taskTokens), true));
            return CompletableFuture.completedFuture(HttpResponse.json(200, JsonCodec.PLAIN.bytes(about)));
        } catch (LogException e) {
            return CompletableFuture.completedFuture(HttpResponse.message(503, String.valueOf(e.getMessage())));
        }
    }
}
