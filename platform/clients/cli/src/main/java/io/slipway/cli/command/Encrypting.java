package io.slipway.cli.command;

import io.slipway.client.LogEncryption;
import io.slipway.client.Masters;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import java.time.Duration;

/** What the commands for masters and those of the installer do and say about encrypting the log. */
public final class Encrypting {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private Encrypting() {}

    /** Switches to the newest key and waits for all masters. @throws CommandException if one keeps earlier files */
    public static LogEncryption run(Masters masters, Clock clock) {
        masters.encrypt();
        LogEncryption status = Retry.every(Duration.ofMillis(250))
                .within(clock, LIMIT)
                .poll(masters::encryption, LogEncryption::complete);
        if (!status.complete()) {
            throw new CommandException(describe(status) + "\nRun the command again to continue.");
        }
        return status;
    }

    /** In sentences. */
    public static String describe(LogEncryption status) {
        return status.key()
                .map(key -> "The log is encrypted with the key " + key
                        + (status.complete()
                                ? " on all masters."
                                : ", but:\n  " + String.join("\n  ", status.problems())))
                .orElse("The log is not encrypted; see 'slipway install encrypt --help'.");
    }
}
