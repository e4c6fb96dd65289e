package io.slipway.output;

import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.Peer;
import io.slipway.http.ResponseReader;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.runtime.loop.Failures;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The log of any master, through any master, also without a leader. Thread-safe.
 *
 * @param self the id of this master
 * @param others reaches another master by its id
 */
public record MasterLogsApi(String self, HttpHandler ownFiles, Function<String, Optional<HttpTransport>> others)
        implements HttpHandler {
    private static final String PREFIX = "/system/v1/master-logs";
    private static final String READ = "/files/read";

    private static final Routes<MasterLogsApi> ROUTES = Routes.of(
            Route.of("readMasterLog", "GET", PREFIX + "/{id}/files/read", Need.OPERATE, "Reads the log of any master.")
                    .follower(Follower.HERE)
                    .query(
                            Parameter.text("path", "Always /master/log."),
                            Parameter.whole("offset", "The first byte; -1 returns the size."),
                            Parameter.whole("length", "At most so many bytes."))
                    .returns(200, "data:text offset:whole")
                    .by((api, request, path) -> api.read(request, path.get("id"))),
            Route.of("readOwnLog", "GET", PREFIX, Need.NODE, "Reads the log of this master, for the other masters.")
                    .follower(Follower.HERE)
                    .by((api, request, path) -> api.readOwn(request)));

    /** What it serves. */
    public static final Component COMPONENT =
            Component.of("master logs", PREFIX).serves(ROUTES);

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return ROUTES.router(this).handle(request);
    }

    private CompletionStage<? extends HttpResponse> readOwn(HttpRequest request) {
        return request.peer().filter(peer -> peer.role() == Peer.Role.AGENT).isPresent()
                ? refuse(403, "agents may not read the log of a master")
                : ownFiles.handle(request.withPath(READ));
    }

    private CompletionStage<? extends HttpResponse> read(HttpRequest request, String id) {
        if (id.equals(self)) {
            return ownFiles.handle(request.withPath(READ));
        }
        String instead = "; 'journalctl -u slipway-master' on its host shows its log";
        return others.apply(id)
                .<CompletionStage<HttpResponse>>map(master -> ResponseReader.forward(
                                master, HttpRequest.get(PREFIX + request.query().written()))
                        .exceptionally(failure -> HttpResponse.message(
                                502,
                                "master '" + id + "' cannot be reached: "
                                        + Failures.cause(failure).getMessage() + instead)))
                .orElseGet(() -> refuse(502, "the address of master '" + id + "' is not known" + instead));
    }

    private static CompletionStage<HttpResponse> refuse(int status, String why) {
        return CompletableFuture.completedStage(HttpResponse.message(status, why));
    }
}
