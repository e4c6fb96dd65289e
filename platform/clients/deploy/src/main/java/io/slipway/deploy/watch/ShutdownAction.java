package io.slipway.deploy.watch;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs an action if the process is terminated from outside (Ctrl-C, an aborted build) before {@link #close}. Not if it
 * is killed with SIGKILL.
 */
public final class ShutdownAction {
    private final AtomicBoolean open = new AtomicBoolean(true);
    private volatile boolean triggered;
    private final Thread hook;

    /** @param action runs on a thread of its own; it has to be short, because the process ends after it */
    public ShutdownAction(Runnable action) {
        hook = new Thread(
                () -> {
                    if (open.getAndSet(false)) {
                        triggered = true;
                        action.run();
                    }
                },
                "interruption");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Whether the process is being terminated: the action then reports the result. */
    public boolean isTriggered() {
        return triggered;
    }

    /** The action is no longer needed. */
    public void close() {
        if (open.getAndSet(false)) {
            try {
                boolean unused = Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException e) {
                // The process is already terminating, and the hook does nothing.
            }
        }
    }
}
