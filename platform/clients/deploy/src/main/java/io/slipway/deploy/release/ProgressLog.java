package io.slipway.deploy.release;

import io.slipway.deploy.Caller;
import io.slipway.deploy.Event;
import io.slipway.runtime.text.EscapedText;
import java.time.Duration;

/** Reports the progress of a release with the time since its start, and without control characters. */
final class ProgressLog {
    private final Caller caller;
    private final long start;

    /** Starts the timer. */
    ProgressLog(Caller caller) {
        this.caller = caller;
        this.start = caller.clock().nanoTime();
    }

    /** The start time, as returned by {@link io.slipway.runtime.time.Clock#nanoTime}. */
    long start() {
        return start;
    }

    /** The time since the start. */
    Duration elapsed() {
        return Duration.ofNanos(caller.clock().nanoTime() - start);
    }

    /** Reports an event with its time. */
    void line(String text) {
        caller.report(new Event.Progress(elapsed(), EscapedText.output(text)));
    }

    /** Reports a detail of the last event. */
    void detail(String text) {
        caller.report(new Event.Detail(EscapedText.output(text)));
    }
}
