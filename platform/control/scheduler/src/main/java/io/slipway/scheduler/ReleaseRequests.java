package io.slipway.scheduler;

import io.slipway.marathonapi.ReleaseRequest;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.Headroom;
import io.slipway.replication.Decision;
import io.slipway.runtime.id.Ids;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.operations.ReleaseStart;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.tags.TagResolver;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Starts releases in two decisions, between which agents resolve the tags of their images. Thread-safe. */
record ReleaseRequests(Engine engine, Ids ids, SchedulerApi.Options options) {
    private static final long FLEET_SECONDS = 5;

    CompletableFuture<SchedulerApi.StartedRelease> start(Function<DecisionBuilder, ReleaseRequest> request) {
        TagResolver resolver = engine.connectors().tags;
        CompletableFuture<Map<String, TagResolver.Answer>> tags = resolver == null
                ? CompletableFuture.completedFuture(Map.of())
                : engine.submit(builder -> Decision.reply(decision(builder).questions(request.apply(builder))))
                        .thenCompose(questions -> resolve(resolver, questions));
        return tags.thenCompose(
                answers -> engine.submit(builder -> decision(builder).begin(request.apply(builder), answers)));
    }

    CompletableFuture<SchedulerApi.StartedRelease> withoutTags(ReleaseRequest request) {
        return engine.submit(builder -> decision(builder).begin(request, Map.of()));
    }

    private ReleaseStart decision(DecisionBuilder builder) {
        return new ReleaseStart(builder, ids, options, engine.connectors().jobs, engine.surroundings());
    }

    private CompletableFuture<Map<String, TagResolver.Answer>> resolve(
            TagResolver resolver, List<TagResolver.Question> questions) {
        if (questions.isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        CompletableFuture<Fleet> fleet = engine.fleet()
                .completeOnTimeout(new Fleet(List.of(), Headroom.NONE, false), FLEET_SECONDS, TimeUnit.SECONDS);
        Map<String, TagResolver.Answer> answers = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(questions.stream()
                        .map(question -> fleet.thenCompose(agents -> resolver.resolve(question, agents))
                                .thenAccept(answer -> answers.put(question.use().image(), answer)))
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> answers);
    }
}
