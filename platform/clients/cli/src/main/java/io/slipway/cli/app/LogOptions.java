package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.deploy.watch.Poller;
import picocli.CommandLine.Option;

/** Options for showing and following a log. */
public final class LogOptions {
    @Option(
            names = {"-n", "--lines", "--limit"},
            paramLabel = "N",
            defaultValue = "50",
            description = "Number of lines to start with. Default: ${DEFAULT-VALUE}.")
    private int lines;

    @Option(
            names = {"-f", "--follow"},
            description = "Keep showing new lines until interrupted.")
    private boolean follow;

    /** The number of lines to start with. @throws CommandException if it is negative */
    public int lines() {
        check(lines);
        return lines;
    }

    static void check(int lines) {
        if (lines < 0) {
            throw CommandException.usage("--lines " + lines + ": expected 0 or more");
        }
    }

    /** Whether {@code --follow} is set. */
    public boolean follows() {
        return follow;
    }

    /** Calls {@code printNew} repeatedly until interrupted, if {@code --follow} is set. */
    public void follow(Context context, Runnable printNew) {
        if (follow) {
            poll(context, printNew);
        }
    }

    static void poll(Context context, Runnable printNew) {
        while (!Thread.currentThread().isInterrupted()) {
            context.pause().pause(Poller.INTERVAL);
            printNew.run();
            context.terminal().out().flush();
        }
    }
}
