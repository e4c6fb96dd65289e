package io.slipway.node.master;

import io.slipway.frontdoor.AgentRoutes;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.JsonCodec;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.agent.SandboxPurge;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Has the agents delete the sandboxes of removed teams. Each leader repeats that until every agent has confirmed it,
 * because an agent may be away, or run a release that cannot do it. Thread-safe.
 */
final class TeamSandboxes {
    private static final long ANSWER_SECONDS = 10;
    private static final int AGENTS_AT_ONCE = 64;

    private final Supplier<Map<AgentId, String>> hosts;
    private final AgentRoutes agents;
    private final Clock clock;

    /** The removals that each agent has carried out. */
    private final Map<AgentId, Map<String, Instant>> confirmed = new ConcurrentHashMap<>();

    private final Map<AgentId, Long> askedNanos = new ConcurrentHashMap<>();

    /** @param hosts of all agents, also those that are away; none unless this master leads */
    TeamSandboxes(Supplier<Map<AgentId, String>> hosts, AgentRoutes agents, Clock clock) {
        this.hosts = hosts;
        this.agents = agents;
        this.clock = clock;
    }

    /** Deletes those of a team that is being removed. Returns the hosts that have not confirmed it. */
    CompletableFuture<List<String>> purge(String team) {
        List<CompletableFuture<Optional<String>>> answers = hosts.get().entrySet().stream()
                .map(agent -> ask(agent.getKey(), Map.of(team, clock.now()))
                        .thenApply(done -> Optional.of(agent.getValue()).filter(any -> !done)))
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> answers.stream()
                        .flatMap(one -> one.join().stream())
                        .sorted()
                        .toList());
    }

    /** Asks some of the agents that have not confirmed these removals, those first that have waited longest. */
    void catchUp(Map<String, Instant> removals) {
        Set<AgentId> known = hosts.get().keySet();
        confirmed.keySet().retainAll(known);
        askedNanos.keySet().retainAll(known);
        for (AgentId agent : known.stream()
                .filter(id -> !removals.equals(confirmed.getOrDefault(id, Map.of())))
                .sorted(Comparator.comparing(id -> askedNanos.getOrDefault(id, Long.MIN_VALUE)))
                .limit(AGENTS_AT_ONCE)
                .toList()) {
            askedNanos.put(agent, clock.nanoTime());
            var unused = ask(agent, removals).thenAccept(done -> {
                if (done) {
                    confirmed.put(agent, removals);
                }
            });
        }
    }

    private CompletableFuture<Boolean> ask(AgentId agent, Map<String, Instant> removals) {
        return agents.find(agent.value())
                .toCompletableFuture()
                .thenCompose(route -> route.orElseThrow().handle(order(removals)))
                .thenApply(answer -> answer.status() == 200
                        && answer instanceof HttpResponse.Full full
                        && JsonCodec.PLAIN
                                        .read(full.body(), SandboxPurge.Result.class)
                                        .left()
                                == 0)
                .exceptionally(unreachable -> false)
                .completeOnTimeout(false, ANSWER_SECONDS, TimeUnit.SECONDS);
    }

    private HttpRequest order(Map<String, Instant> removals) {
        Map<String, Long> ages = new HashMap<>();
        removals.forEach(
                (team, at) -> ages.put(team, Duration.between(at, clock.now()).toMillis()));
        return HttpRequest.json(
                "POST",
                SandboxPurge.PATH,
                JsonCodec.PLAIN.tree(new SandboxPurge(ages)).toString());
    }
}
