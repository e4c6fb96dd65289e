package io.slipway.cli.command;

import io.slipway.cli.terminal.Terminal;
import io.slipway.client.ClientException;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.runtime.text.TextException;
import java.util.List;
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
        return report(terminal, environment, program, failure, message, false);
    }

    /** The same; with {@code json} as {@link #json}. */
    public static int report(
            Terminal terminal,
            Map<String, String> environment,
            String program,
            Throwable failure,
            String message,
            boolean json) {
        if (environment.containsKey(TRACE_VARIABLE)) {
            failure.printStackTrace(terminal.err());
        }
        int exitCode = failure instanceof CommandException known
                ? known.exitCode()
                : failure instanceof DeployException ended
                        ? ended.exitCode()
                        : failure instanceof TextException ? 2 : 1;
        int status = failure instanceof ClientException refusal ? refusal.status() : 0;
        terminal.note(json ? json(message, code(failure, exitCode), exitCode, status) : program + ": " + message);
        return exitCode;
    }

    private static String code(Throwable failure, int exitCode) {
        if (failure instanceof ClientException refusal) {
            return refusal.errorCode();
        }
        return (failure instanceof DeployException ended
                        ? ended.code()
                        : exitCode == 2 ? DeployException.Code.INVALID : DeployException.Code.FAILED)
                .text();
    }

    /** Whether a command line has {@code --json}. Words after {@code --} are for other programs. */
    public static boolean wantsJson(List<String> arguments) {
        return arguments.stream().takeWhile(word -> !word.equals("--")).anyMatch("--json"::equals);
    }

    /**
     * An error as one line. It goes to standard error, since a command can print its result before it fails.
     *
     * @param status of the HTTP response that has caused it; 0 for none
     */
    static String json(String message, String code, int exitCode, int status) {
        Json error = Json.object().with("message", message).with("code", code).with("exitCode", exitCode);
        return Json.object()
                .with("error", status > 0 ? error.with("status", status) : error)
                .toString();
    }

    /** The message for an error that no command expects. */
    public static String internal(Throwable failure) {
        return "internal error: " + failure + ". Set " + TRACE_VARIABLE + "=1 to see the stack trace.";
    }
}
