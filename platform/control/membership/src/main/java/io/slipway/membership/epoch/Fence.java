package io.slipway.membership.epoch;

import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.membership.ClusterIdentity;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The front door of a master that a restore has replaced. It refuses every request, and names the new masters. */
public record Fence(Epoch successor) implements HttpHandler {
    /** Marks its answers, with the lineage. */
    static final String HEADER = "X-Slipway-Fenced";

    private static final String FILE = "fenced";
    private static final String LONGER_THAN_CLIENTS_WAIT = "3600";

    /** Empty unless the master with these files was fenced. */
    public static Optional<Fence> of(EpochFiles files) {
        return files.read(FILE).flatMap(Epoch::parse).map(Fence::new);
    }

    void save(EpochFiles files) {
        files.write(FILE, successor.text());
    }

    /** With this status, agents and clients try their next master, which may be a new one. */
    @Override
    public CompletableFuture<HttpResponse> handle(HttpRequest request) {
        boolean ofAgent = ClusterIdentity.isSession(request) || ClusterIdentity.isQuestionOfAgent(request);
        HttpResponse refusal = HttpResponse.message(503, successor.explanation());
        return CompletableFuture.completedFuture(refusal.withHeaders(refusal.headers()
                .with("Retry-After", ofAgent ? "1" : LONGER_THAN_CLIENTS_WAIT)
                .with(HEADER, successor.lineage())));
    }
}
