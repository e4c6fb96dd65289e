package io.slipway.scheduler;

import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.Headroom;
import io.slipway.runtime.loop.Failures;
import io.slipway.scheduler.operations.NewImages;
import io.slipway.scheduler.operations.Surroundings;
import io.slipway.scheduler.tags.TagResolver;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Has agents resolve the tags of images, between two decisions. Thread-safe. */
record ImageLookups(Engine engine) {
    private static final long FLEET_SECONDS = 5;

    /** Makes a decision, and again with the answers if it has ended with {@link NewImages.Open}. */
    <T> CompletableFuture<T> around(Function<Supplier<Surroundings>, CompletableFuture<T>> decision) {
        return decision.apply(engine::surroundings)
                .exceptionallyCompose(failure -> Failures.cause(failure) instanceof NewImages.Open open
                        ? resolve(open.questions())
                                .thenCompose(answers -> decision.apply(
                                        () -> engine.surroundings().knowing(answers)))
                        : CompletableFuture.failedFuture(failure));
    }

    /** The answers by image. */
    CompletableFuture<Map<String, TagResolver.Answer>> resolve(List<TagResolver.Question> questions) {
        TagResolver resolver = engine.connectors().tags;
        if (resolver == null || questions.isEmpty()) {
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
