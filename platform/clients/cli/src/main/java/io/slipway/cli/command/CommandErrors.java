package io.slipway.cli.command;

import io.slipway.cli.terminal.Terminal;
import java.util.Map;

/**
 * Reports failed commands. It does not use picocli, so that commands which run without the command tree report in the
 * same way.
 */
public final class CommandErrors {
    /** The environment variable with which an error is printed with its stack trace. */
    public static final String TRACE_VARIABLE = "SLIPWAY_TRACE";

    private CommandErrors() {}

    /**
     * Prints the error, with its stack trace if {@link #TRACE_VARIABLE} is set.
     *
     * @param program how the message begins, such as {@code slipway install}
     * @param message the error for the user
     * @return the exit code of the process
     */
    public static int report(
            Terminal terminal, Map<String, String> environment, String program, Throwable failure, String message) {
        if (environment.containsKey(TRACE_VARIABLE)) {
            failure.printStackTrace(terminal.err());
        }
        terminal.note(program + ": " + message);
        return failure instanceof CommandException known ? known.exitCode() : 1;
    }

    /** The message for an error that no command expects. */
    public static String internal(Throwable failure) {
        return "internal error: " + failure + ". Set " + TRACE_VARIABLE + "=1 to see the stack trace.";
    }
}
