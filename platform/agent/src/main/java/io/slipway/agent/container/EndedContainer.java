package io.slipway.agent.container;

import io.slipway.mesosapi.ContainerId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/**
 * A container that has ended and left nothing to watch.
 *
 * @param id its id
 * @param started when its launch was started
 * @param exit how it ended
 */
public record EndedContainer(ContainerId id, Instant started, ContainerExit exit) implements Container {
    @Override
    public long pid() {
        return 0;
    }

    @Override
    public CompletableFuture<ContainerExit> exited() {
        return CompletableFuture.completedFuture(exit);
    }

    @Override
    public void stop(Duration grace) {
        // Nothing runs.
    }

    @Override
    public CompletableFuture<ContainerUsage> usage() {
        return CompletableFuture.completedFuture(new ContainerUsage(0, 0, 0, 0, 0, 0, 0, 0));
    }

    @Override
    public CompletableFuture<CommandOutcome> execute(String command, Duration timeout) {
        return CompletableFuture.completedFuture(new CommandOutcome(null, "the task has ended"));
    }

    @Override
    public CompletableFuture<String> warning() {
        return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<Void> raise(ContainerLimits limits) {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public int exec(Exec exec) throws IOException {
        throw new IOException("the task has ended");
    }
}
