package io.slipway.cli.command;

/** A command that failed. The message is for the user: what failed, why, and what to do. */
public class CommandException extends RuntimeException {
    private final int exitCode;

    /** With exit code 1. */
    public CommandException(String message) {
        this(1, message);
    }

    /** With an exit code that is documented for the command. */
    public CommandException(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    /** A usage or configuration error: exit code 2. */
    public static CommandException usage(String message) {
        return new CommandException(2, message);
    }

    /** The exit code of the process. */
    public int exitCode() {
        return exitCode;
    }
}
