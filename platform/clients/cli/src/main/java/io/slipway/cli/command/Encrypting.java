package io.slipway.cli.command;

import io.slipway.client.ClientException;
import io.slipway.client.LogEncryption;
import io.slipway.client.Masters;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import java.time.Duration;
import java.util.function.Predicate;

/** What the commands for masters and those of the installer do and say about encrypting the log. */
public final class Encrypting {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private Encrypting() {}

    /** Switches to the newest key and waits for all masters. @throws CommandException if one keeps earlier files */
    public static LogEncryption run(Masters masters, Clock clock) {
        Predicate<LogEncryption> switched = start(masters);
        LogEncryption status =
                Retry.every(Duration.ofMillis(250)).within(clock, LIMIT).poll(masters::encryption, switched);
        if (!switched.test(status)) {
            throw new CommandException(describe(status) + "\nThe switch has not ended; run the command again.");
        }
        return status;
    }

    /** Returns how to tell its end. Slow masters go on after the request has timed out, at first with the old key. */
    private static Predicate<LogEncryption> start(Masters masters) {
        LogEncryption before = masters.encryption();
        try {
            masters.encrypt();
            return LogEncryption::complete;
        } catch (ClientException e) {
            if (e.status() >= 400) {
                throw e;
            }
            return now -> now.complete() && !(before.complete() && now.key().equals(before.key()));
        }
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
