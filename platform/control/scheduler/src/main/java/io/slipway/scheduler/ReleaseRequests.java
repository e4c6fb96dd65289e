package io.slipway.scheduler;

import io.slipway.marathonapi.ReleaseRequest;
import io.slipway.replication.Decision;
import io.slipway.runtime.id.Ids;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.operations.ReleaseStart;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.tags.TagResolver;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Starts releases in two decisions, between which agents resolve the tags of their images. Thread-safe. */
record ReleaseRequests(Engine engine, Ids ids, SchedulerApi.Options options) {
    CompletableFuture<SchedulerApi.StartedRelease> start(Function<DecisionBuilder, ReleaseRequest> request) {
        CompletableFuture<Map<String, TagResolver.Answer>> tags = engine.connectors().tags == null
                ? CompletableFuture.completedFuture(Map.of())
                : engine.submit(builder -> Decision.reply(decision(builder).questions(request.apply(builder))))
                        .thenCompose(new ImageLookups(engine)::resolve);
        return tags.thenCompose(
                answers -> engine.submit(builder -> decision(builder).begin(request.apply(builder), answers)));
    }

    CompletableFuture<SchedulerApi.StartedRelease> withoutTags(ReleaseRequest request) {
        return engine.submit(builder -> decision(builder).begin(request, Map.of()));
    }

    private ReleaseStart decision(DecisionBuilder builder) {
        return new ReleaseStart(builder, ids, options, engine.connectors().jobs, engine.surroundings());
    }
}
