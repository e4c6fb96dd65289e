package io.slipway.scheduler.warmup;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.TaskId;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Lets agents connect to their tasks. Thread-safe; does not block. */
@FunctionalInterface
public interface PortProber {
    /** Asks whether a container listens at any port. Agents that cannot tell take it for a closed port. */
    int ANY_PORT = 0;

    /** For a scheduler that does not reach agents. */
    PortProber NONE = (agent, task, ports) -> CompletableFuture.completedFuture(Optional.empty());

    /**
     * Returns those of the ports that accept connections; empty if nobody can tell. Fails
     * within seconds if the agent does not answer.
     */
    CompletableFuture<Optional<Set<Integer>>> open(AgentId agent, TaskId task, Set<Integer> ports);
}
