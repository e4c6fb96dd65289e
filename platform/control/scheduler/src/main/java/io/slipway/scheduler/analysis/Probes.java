package io.slipway.scheduler.analysis;

import io.slipway.endpoints.Prometheus;
import io.slipway.mesosapi.AgentId;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What the checks of releases ask outside the scheduler. No method blocks; the messages of failures are for users. */
public record Probes(Prometheus prometheus, Commands commands) {
    /** Until the master has connected them. */
    public static final Probes NONE = new Probes(
            Prometheus.NONE,
            (agent, task, command) -> CompletableFuture.failedFuture(
                    new IllegalStateException("this master does not reach its agents yet")));

    /** Runs commands in tasks. */
    @FunctionalInterface
    public interface Commands {
        /** Fails if the command cannot be started, or does not end in time. */
        CompletableFuture<Exit> run(AgentId agent, String task, List<String> command);
    }

    /** @param lastLine of its output */
    public record Exit(int code, String lastLine) {}
}
