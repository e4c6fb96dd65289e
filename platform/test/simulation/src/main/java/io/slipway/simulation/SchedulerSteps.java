package io.slipway.simulation;

import io.slipway.endpoints.AppView;
import io.slipway.endpoints.SchedulerView;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Passes each call to the scheduler through a step at which a test can delay it, or let something fail. */
record SchedulerSteps(SchedulerView inside, Step step) implements SchedulerView {

    interface Step {
        <T> CompletableFuture<T> around(Supplier<CompletableFuture<T>> call);
    }

    @Override
    public CompletableFuture<Optional<AppView>> app(PathId id) {
        return step.around(() -> inside.app(id));
    }

    @Override
    public CompletableFuture<?> kill(String task, boolean wipe) {
        return step.around(() -> inside.kill(task, wipe).thenApply(done -> true));
    }

    @Override
    public CompletableFuture<Boolean> pause(PathId app, int index, boolean pause) {
        return step.around(() -> inside.pause(app, index, pause));
    }

    @Override
    public CompletableFuture<String> scale(RunSpec read, int instances) {
        return step.around(() -> inside.scale(read, instances));
    }

    @Override
    public CompletableFuture<?> end(String deployment) {
        return step.around(() -> inside.end(deployment).thenApply(done -> true));
    }
}
