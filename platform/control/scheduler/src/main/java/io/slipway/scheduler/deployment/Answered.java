package io.slipway.scheduler.deployment;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.slipway.marathonapi.PathId;
import java.time.Instant;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The stored result of a change that was requested with an {@code Idempotency-Key}. A client that got no answer repeats
 * the request with the same key: it gets this result, and the change is not made twice.
 *
 * @param request the request
 * @param deployment the id of the deployment that it started
 * @param version the version of the apps and groups that it changed
 * @param created the apps or the group that it created
 */
public record Answered(@JsonUnwrapped Request request, String deployment, Instant version, SortedSet<PathId> created) {
    /** Copies the set. */
    public Answered {
        created = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(created));
    }

    /** As {@link #Answered(Request, String, Instant, SortedSet)}. */
    public Answered(Request request, Deployment deployment, Set<PathId> created) {
        this(request, deployment.id(), deployment.version(), new TreeSet<>(created));
    }

    /**
     * A request that takes effect once, however often it is sent.
     *
     * @param key the client's idempotency key
     * @param digest the digest of its content; a key must not be reused for another request
     */
    public record Request(String key, String digest) {}
}
