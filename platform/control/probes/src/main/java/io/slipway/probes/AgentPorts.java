package io.slipway.probes;

import io.slipway.frontdoor.AgentRoutes;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.TaskId;
import io.slipway.scheduler.warmup.PortProber;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Probes the ports of tasks by the agents' {@code /ports/probe}. Thread-safe. */
public record AgentPorts(AgentRoutes agents) implements PortProber {
    private static final long LIMIT_SECONDS = 10;

    private record Query(String task, List<Integer> ports) {}

    private record Answer(List<Integer> open) {}

    @Override
    public CompletableFuture<Optional<Set<Integer>>> open(AgentId agent, TaskId task, Set<Integer> ports) {
        return new AgentCalls(agents, agent)
                .post("/ports/probe", new Query(task.value(), List.copyOf(ports)), Answer.class)
                .thenApply(answer -> Optional.of(Set.copyOf(answer.open())))
                .orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS);
    }
}
