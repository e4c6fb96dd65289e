package io.slipway.volumes;

import io.slipway.client.Volumes.EngineVolume;
import io.slipway.client.Volumes.EngineVolumes;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.VolumeCalls;
import io.slipway.resources.Value;
import io.slipway.runtime.loop.Failures;
import io.slipway.scheduler.instance.VolumeLocation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks the nodes whether their engines have a volume of some name, such as one that {@code docker compose} has left.
 */
record EngineSearch(VolumeCatalog catalog) {
    private static final long WAIT_SECONDS = 15;

    static boolean hasEngine(Fleet.Member agent) {
        return new Value.Text("docker").equals(agent.attributes().values().get(TaskInfo.ENGINE_ATTRIBUTE));
    }

    CompletableFuture<EngineVolumes> find(String name) {
        return catalog.master().fleet().thenComposeAsync(fleet -> {
            List<CompletableFuture<Answer>> all = fleet.agents().stream()
                    .filter(EngineSearch::hasEngine)
                    .map(agent -> ask(agent, name))
                    .toList();
            return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
                    .thenApply(done ->
                            merge(all.stream().map(CompletableFuture::join).toList()));
        });
    }

    private record Answer(
            Fleet.Member agent,
            List<VolumeCalls.EngineVolume> volumes,
            @Nullable String problem) {}

    private CompletableFuture<Answer> ask(Fleet.Member agent, String name) {
        return catalog.agent(agent.id().value(), agent.hostname())
                .call("engine", new VolumeCalls.EngineName(name), VolumeCalls.EngineListing.class)
                .thenApply(listing -> new Answer(agent, listing.volumes(), null))
                .exceptionally(failure -> new Answer(
                        agent, List.of(), String.valueOf(Failures.cause(failure).getMessage())))
                .completeOnTimeout(
                        new Answer(agent, List.of(), "node " + agent.hostname() + " does not answer"),
                        WAIT_SECONDS,
                        TimeUnit.SECONDS);
    }

    /** The agents of {@code slipway up} share one engine, whose volume counts once. */
    private EngineVolumes merge(List<Answer> answers) {
        Map<String, EngineVolume> found = new TreeMap<>();
        for (Answer answer : answers) {
            for (VolumeCalls.EngineVolume one : answer.volumes()) {
                Optional<String> id = catalog.scheduler().snapshot().volumes().stream()
                        .filter(known -> one.name().equals(known.engine())
                                && known.agentId().equals(answer.agent().id()))
                        .map(VolumeLocation::persistenceId)
                        .findFirst();
                String machine = answer.agent().hostname().replaceFirst("^127(\\.\\d+){3}$", "localhost");
                found.merge(
                        machine + one.folder(),
                        new EngineVolume(
                                one.name(),
                                answer.agent().id().value(),
                                answer.agent().hostname(),
                                one.containers(),
                                id),
                        (first, next) -> next.volume().isEmpty() ? first : next);
            }
        }
        return new EngineVolumes(
                List.copyOf(found.values()),
                answers.stream()
                        .flatMap(one -> Stream.ofNullable(one.problem()))
                        .toList());
    }
}
