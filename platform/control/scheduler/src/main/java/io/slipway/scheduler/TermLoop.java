package io.slipway.scheduler;

import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.time.Clock;
import java.time.Duration;

/** The scheduler's loop as one {@link Term} uses it. Tasks and timers of a term that has ended do not run. */
final class TermLoop implements EventLoop {
    private final EventLoop loop;
    private boolean open = true;

    TermLoop(EventLoop loop) {
        this.loop = loop;
    }

    boolean isOpen() {
        return open;
    }

    void close() {
        open = false;
    }

    private Runnable whileOpen(Runnable task) {
        return () -> {
            if (open) {
                task.run();
            }
        };
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(whileOpen(task));
    }

    @Override
    public Timer schedule(Duration delay, Runnable task) {
        return loop.schedule(delay, whileOpen(task));
    }

    @Override
    public boolean inLoop() {
        return loop.inLoop();
    }

    @Override
    public Clock clock() {
        return loop.clock();
    }
}
