package io.slipway.membership;

import io.slipway.client.LogEncryption;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.json.JsonCodec;
import io.slipway.replication.raft.RaftLog;
import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.loop.Failures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Shows and changes the encryption of the log, on the leader. Thread-safe. */
public final class EncryptionApi implements HttpHandler {
    private static final String PATH = MastersApi.PREFIX + "/encryption";

    private static final Routes<EncryptionApi> ROUTES = Routes.of(
            Route.of("getEncryption", "GET", PATH, Need.VIEW, "Tells whether the log is encrypted on all masters.")
                    .shows(Shows.NO_DEFINITIONS)
                    .returns(200, LogEncryption.class)
                    .by((api, request, path) -> api.statusAfter(CompletableFuture.completedFuture(null))),
            Route.of("encryptLog", "POST", PATH, Need.ADMINISTER, "Encrypts the log with the newest key.")
                    .returns(200, LogEncryption.class)
                    .by((api, request, path) -> api.encrypt()));

    /** What it serves. */
    public static final Component COMPONENT =
            Component.of("encryption", PATH).serves(ROUTES).measured(MastersApi.PREFIX);

    private final Router router = ROUTES.router(this);
    private final RaftLog log;

    /** @param log this master's */
    public EncryptionApi(RaftLog log) {
        this.log = log;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    /** A change that takes longer continues, and the answer says that it is not complete. */
    private CompletionStage<HttpResponse> encrypt() {
        return statusAfter(log.encrypt()
                .copy()
                .completeOnTimeout(null, MastersApi.ANSWER_LIMIT.toMillis(), TimeUnit.MILLISECONDS));
    }

    private CompletionStage<HttpResponse> statusAfter(CompletableFuture<Void> change) {
        return change.thenCompose(done -> log.encryption())
                .<HttpResponse>thenApply(status -> HttpResponse.json(
                        200,
                        JsonCodec.PLAIN.bytes(new LogEncryption(status.key(), status.complete(), status.problems()))))
                .exceptionally(EncryptionApi::failed);
    }

    private static HttpResponse failed(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        return cause instanceof ConfigException masters
                ? HttpResponse.message(
                        409,
                        "cannot encrypt the log: " + String.join("; ", masters.problems()) + ". Nothing was changed.")
                : MastersApi.failed(failure);
    }
}
