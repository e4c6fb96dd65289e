package io.slipway.agent.container.docker;

import io.slipway.runtime.time.Retry;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Keeps the starts of commands in one container apart from its pauses. A pause that catches a command while it starts
 * freezes that start, for which the engine waits before it would end the pause. Thread-safe; blocks.
 */
final class ExecStarts {
    private static final Retry POLL = Retry.every(Duration.ofMillis(50)).attempts(400);

    private final Predicate<String> hasProcess;
    private final Set<String> commands = ConcurrentHashMap.newKeySet();
    private volatile CompletableFuture<Boolean> open = CompletableFuture.completedFuture(true);

    /** Creates a command, and returns its path in the engine's API. */
    interface Creation {
        String create() throws EngineException;
    }

    /** @param hasProcess whether the command with this path is past its start */
    ExecStarts(Predicate<String> hasProcess) {
        this.hasProcess = hasProcess;
    }

    static ExecStarts of(Engine engine) {
        return new ExecStarts(path -> {
            try {
                return engine.get(path + "/json").path("Pid").asLong() > 0;
            } catch (EngineException e) {
                return e.isNotFound();
            }
        });
    }

    /** Waits for the end of a pause. The caller starts the command, and calls {@link #end} whatever becomes of it. */
    String begin(Creation command) throws EngineException {
        while (true) {
            open.join();
            synchronized (this) {
                if (open.isDone()) {
                    String path = command.create();
                    commands.add(path);
                    return path;
                }
            }
        }
    }

    void end(String path) {
        commands.remove(path);
    }

    /** Holds new commands back until {@link #resume}, and waits for those that are starting. */
    void suspend() throws IOException {
        synchronized (this) {
            open = open.isDone() ? new CompletableFuture<>() : open;
        }
        if (!POLL.poll(() -> commands.stream().allMatch(hasProcess), started -> started)) {
            throw new IOException("its container cannot be paused, because a command in it does not start");
        }
    }

    void resume() {
        open.complete(true);
    }
}
