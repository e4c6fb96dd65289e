package io.slipway.universe.jenkins.http;

import io.slipway.universe.jenkins.pool.PoolStatus;
import io.slipway.universe.jenkins.pool.Template;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What the API needs of the pool. Thread-safe. */
public interface PoolAccess {
    /**
     * The state at one point in time.
     *
     * @param addresses by controller, as far as they are known
     */
    record Snapshot(PoolStatus status, Map<String, String> addresses) {}

    /** Why the pool itself cannot work; empty if it can. */
    CompletableFuture<String> problem();

    /** The present state. */
    CompletableFuture<Snapshot> status();

    /** Sets the limits of a template, where given. Returns empty if there is no such template. */
    CompletableFuture<Optional<Template>> limit(String template, Optional<Integer> minimum, Optional<Integer> maximum);

    /** Exchanges an agent's one-time ticket for its credential; empty if the ticket is invalid. */
    CompletableFuture<Optional<String>> redeem(String agent, String ticket);

    /**
     * Called when an agent for one build may have started it. Returns true once its node is closed to other builds,
     * false if it has no build. The build waits for the response.
     */
    CompletableFuture<Boolean> buildStarted(String agent);

    /** A part of an agent's output; empty if the agent is unknown or its files were deleted. */
    CompletableFuture<Optional<String>> log(String agent, String stream, long offset);
}
