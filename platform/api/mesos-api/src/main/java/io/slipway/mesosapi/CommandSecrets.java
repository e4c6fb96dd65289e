package io.slipway.mesosapi;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * References to secrets that a command needs. The agent requests the values when it starts the task; nobody else gets
 * them.
 *
 * @param variables environment variables, each with the path of its secret
 * @param files files below the sandbox, each with the path of its secret
 * @see <a href="https://mesos.apache.org/documentation/latest/secrets/">Mesos: secrets by reference</a>
 */
public record CommandSecrets(Map<String, String> variables, Map<String, String> files) {
    /** No secrets. */
    public static final CommandSecrets NONE = new CommandSecrets(Map.of(), Map.of());

    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    /**
     * Copies the maps.
     *
     * @throws IllegalArgumentException if a variable has a name that can only be set where others see its value, or a
     *     file would not be in the sandbox
     */
    public CommandSecrets {
        variables = Map.copyOf(variables);
        files = Map.copyOf(files);
        variables.keySet().stream()
                .filter(name -> !isVariable(name))
                .findFirst()
                .ifPresent(name -> {
                    throw new IllegalArgumentException(
                            "variable '" + name + "' cannot hold a secret: expected a name of letters, digits and _");
                });
        files.keySet().stream().filter(path -> !isFile(path)).findFirst().ifPresent(path -> {
            throw new IllegalArgumentException("'" + path
                    + "' cannot be the file of a secret: expected a path below the sandbox, such as keys/token");
        });
    }

    /** Whether a variable with this name can have a secret as its value. */
    public static boolean isVariable(String name) {
        return VARIABLE.matcher(name).matches();
    }

    /** Whether the path is a file below the sandbox. */
    public static boolean isFile(String path) {
        return !path.isEmpty()
                && path.indexOf('\0') < 0
                && !path.startsWith("/")
                && !path.endsWith("/")
                && !("/" + path + "/").contains("/../")
                && !("/" + path + "/").contains("/./")
                && !path.contains("//");
    }

    /** Whether there are no secrets. */
    public boolean isEmpty() {
        return variables.isEmpty() && files.isEmpty();
    }

    Stream<String> paths() {
        return Stream.concat(variables.values().stream(), files.values().stream());
    }
}
