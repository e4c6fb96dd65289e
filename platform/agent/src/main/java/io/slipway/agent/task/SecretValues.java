package io.slipway.agent.task;

import io.slipway.mesosapi.CommandSecrets;
import io.slipway.mesosapi.TaskInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The secrets of a task. They are kept in memory only.
 *
 * @param variables values by names of variables
 * @param files values by paths below the sandbox
 * @param byPath values by paths of secrets, for config files
 */
record SecretValues(Map<String, String> variables, Map<String, String> files, Map<String, String> byPath) {
    static final SecretValues NONE = new SecretValues(Map.of(), Map.of(), Map.of());

    /** The paths of secrets that are wanted and not received, each once. */
    static List<String> missing(TaskInfo task, Map<String, String> received) {
        return task.ownSecretPaths().stream()
                .filter(path -> !received.containsKey(path))
                .sorted()
                .toList();
    }

    /** @param received values by paths of secrets; none may be {@link #missing} */
    static SecretValues of(CommandSecrets wanted, Map<String, String> received) {
        return new SecretValues(values(wanted.variables(), received), values(wanted.files(), received), received);
    }

    private static Map<String, String> values(Map<String, String> pathsByName, Map<String, String> received) {
        Map<String, String> values = new HashMap<>();
        pathsByName.forEach((name, path) -> values.put(name, received.getOrDefault(path, "")));
        return values;
    }

    @Override
    public String toString() {
        return "secrets in " + variables.keySet() + " and " + files.keySet();
    }
}
