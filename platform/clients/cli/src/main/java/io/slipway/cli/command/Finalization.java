package io.slipway.cli.command;

import io.slipway.cli.terminal.Terminal;
import io.slipway.client.LogFormat;
import io.slipway.client.Masters;

/** What the commands for masters and those of the installer do and say about finalizing an upgrade. */
public final class Finalization {
    private Finalization() {}

    /** Finalizes the upgrade and prints the result. */
    public static void run(Masters masters, Terminal terminal, boolean json) {
        LogFormat before = masters.logFormat();
        LogFormat after = masters.finalizeUpgrade();
        if (json) {
            terminal.json(after.json());
        } else if (before.isFinalized()) {
            terminal.line("Nothing to finalize: the log already has format level " + after.level() + ".");
        } else {
            terminal.line("The upgrade is finalized: the log has format level " + after.level() + ".");
        }
    }

    /** Describes the level, and names {@code command} if an upgrade waits for it. */
    public static String describe(LogFormat format, String command) {
        return "Format level " + format.level()
                + (format.isFinalized()
                        ? "."
                        : " of " + format.latest() + ": the upgrade is not finalized. Run '" + command
                                + "' when you no longer need a rollback.");
    }
}
