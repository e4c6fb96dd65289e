package io.slipway.runtime.loop;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * Threads for work that waits. It must not run in the JDK's common pool: on two processors that has one thread in
 * Java 25, and the JDK's HTTP client needs it to deliver responses.
 */
public final class Blocking {
    /** Starts each task at once, on a daemon thread. */
    public static final Executor THREADS = Executors.newCachedThreadPool(Daemons.named("blocking"));

    private Blocking() {}
}
