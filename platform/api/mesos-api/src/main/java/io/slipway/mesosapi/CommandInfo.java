package io.slipway.mesosapi;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The command of a task, and the files to fetch into its sandbox before.
 *
 * @param uris fetched in order, all before the command starts
 * @param environment variables, in order
 * @param shell true: {@code value} is passed to {@code /bin/sh -c}; false: {@code value} is the program and {@code
 *     arguments} are its whole argument vector
 * @param value the shell command or the program; null if the image defines it
 * @param arguments the argument vector, starting with the program's name
 * @param user operating system user; null for the framework's
 * @param secrets variables and files from the secret store
 */
public record CommandInfo(
        List<Uri> uris,
        Map<String, String> environment,
        boolean shell,
        @Nullable String value,
        List<String> arguments,
        @Nullable String user,
        CommandSecrets secrets) {
    /** That of a task which leaves it to its executor what to run. */
    public static final CommandInfo NONE =
            new CommandInfo(List.of(), Map.of(), false, null, List.of(), null, CommandSecrets.NONE);

    /** Copies the collections. */
    public CommandInfo {
        uris = List.copyOf(uris);
        environment = Variables.copyOf(environment);
        arguments = List.copyOf(arguments);
    }

    /** A command without secrets. */
    public CommandInfo(
            List<Uri> uris,
            Map<String, String> environment,
            boolean shell,
            @Nullable String value,
            List<String> arguments,
            @Nullable String user) {
        this(uris, environment, shell, value, arguments, user, CommandSecrets.NONE);
    }

    /** A copy with another environment. */
    public CommandInfo withEnvironment(Map<String, String> variables) {
        return new CommandInfo(uris, variables, shell, value, arguments, user, secrets);
    }

    /** A copy with other values for its variables; names that it does not have are ignored. */
    public CommandInfo withValues(Map<String, String> values) {
        return withEnvironment(Variables.replaced(environment, values));
    }

    /**
     * A file to fetch.
     *
     * @param value {@code http:}, {@code https:}, {@code file:}, an absolute path, or {@code
     *     mvn:group:artifact:version}
     * @param executable set the execute bit instead of extracting
     * @param extract unpack archives
     * @param cache keep a copy on the agent for other tasks
     * @param outputFile name in the sandbox (a folder for {@code mvn:}); null for the last part of the address
     * @param sha256 expected SHA-256 in hexadecimal; null if unknown
     */
    public record Uri(
            String value,
            boolean executable,
            boolean extract,
            boolean cache,
            @Nullable String outputFile,
            @Nullable String sha256) {}
}
