package io.slipway.cli.deploy;

import io.slipway.cli.connection.Context;
import io.slipway.runtime.text.EscapedText;
import java.time.Duration;
import java.util.Locale;

/**
 * Prints the progress of a release with the time since its start, for build logs as well as terminals: lines are not
 * overwritten, and control characters in program output are removed.
 */
final class ProgressLog {
    private final Context context;
    private final long start;

    /** Starts the timer. */
    ProgressLog(Context context) {
        this.context = context;
        this.start = context.clock().nanoTime();
    }

    /** The start time, as returned by {@link io.slipway.runtime.time.Clock#nanoTime}. */
    long start() {
        return start;
    }

    /** The time since the start. */
    Duration elapsed() {
        return Duration.ofNanos(context.clock().nanoTime() - start);
    }

    /** Prints an event with its time. */
    void line(String text) {
        long seconds = elapsed().toSeconds();
        note(String.format(Locale.ROOT, "%02d:%02d  %s", seconds / 60, seconds % 60, EscapedText.output(text)));
    }

    /** Prints a detail of the last event. */
    void detail(String text) {
        note("       " + EscapedText.output(text));
    }

    private void note(String text) {
        context.terminal().note(text);
    }
}
