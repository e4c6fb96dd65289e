package io.slipway.membership;

import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.RetryResponses;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Keeps agents away from masters that have lost the state of their cluster. An agent names the cluster that it {@link
 * KnownCluster knows} in each request. To masters of another one it is then as if they were down, so its tasks, names
 * and routes stay.
 */
public final class ClusterIdentity {
    static final String HEADER = "X-Slipway-Cluster";

    private ClusterIdentity() {}

    /** @param own the id in this master's log; empty until it has read or written one */
    public static HttpHandler inFrontOf(HttpHandler door, Supplier<String> own) {
        return request -> {
            String id = own.get();
            Optional<String> other = request.headers().first(HEADER).filter(known -> !known.equals(id));
            if (other.isPresent()) {
                return CompletableFuture.completedFuture(RetryResponses.retryLater(refusal(other.get(), id)));
            }
            return isSession(request) && !id.isEmpty()
                    ? door.handle(request)
                            .thenApply(answer ->
                                    answer.withHeaders(answer.headers().with(HEADER, id)))
                    : door.handle(request);
        };
    }

    /** Whether an agent asks for something outside its session, for itself or for a task. */
    public static boolean isQuestionOfAgent(HttpRequest request) {
        return request.headers().first(HEADER).isPresent() && !isSession(request);
    }

    /** Whether a request belongs to the session of an agent. */
    public static boolean isSession(HttpRequest request) {
        return request.path().equals("/mesos/api/v1/agent");
    }

    private static String refusal(String known, String own) {
        return own.isEmpty()
                ? "this master does not have the state of the cluster yet; try again."
                : "the agent belongs to cluster " + known + ", but this master has the state of another one, " + own
                        + ". Restore the masters from a backup ('slipway install restore FILE'), or start anew on"
                        + " purpose: docs/reference/backups.md";
    }
}
