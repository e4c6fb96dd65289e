package io.slipway.runtime.time;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Blocks the calling thread for a time. Only for a thread that has nothing else to do, such as that of a command or a
 * poller; components schedule on their event loop instead.
 */
public final class Pause {
    private Pause() {}

    /** Waits for the whole time. */
    public static void sleep(Duration time) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
    }

    /** Waits for the time, or until the thread is interrupted, which it then stays. */
    public static void unlessInterrupted(Duration time) {
        try {
            sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
