package io.slipway.membership.epoch;

import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.membership.RetryResponses;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The front door of a master that a restore has replaced. It refuses every request, and names the new masters. */
public record Fence(Epoch successor) implements HttpHandler {
    /** Marks its answers, with the lineage. */
    static final String HEADER = "X-Slipway-Fenced";

    private static final String FILE = "fenced";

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
        HttpResponse refusal = RetryResponses.retryLater(successor.explanation());
        return CompletableFuture.completedFuture(
                refusal.withHeaders(refusal.headers().with(HEADER, successor.lineage())));
    }
}
