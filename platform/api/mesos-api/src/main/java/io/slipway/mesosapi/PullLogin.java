package io.slipway.mesosapi;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The login that the masters make for a registry of the cluster. It is asked for like a secret below the workload's
 * path, so agents and permissions treat it as one. No stored secret can have such a path.
 *
 * @param team the top-level name of the workload; empty for a task that names no path
 * @param registry as in the name of the image, such as {@code 10.0.0.12:31500}
 */
public record PullLogin(String team, String registry) {
    private static final String MARK = ":registry/";

    /**
     * Returns the path of the login for an image; empty if its name has no registry.
     *
     * @param owner the path of an app, pod or job, or the root
     */
    public static Optional<String> path(String owner, String image) {
        String host = image.substring(0, Math.max(0, image.indexOf('/')));
        return host.contains(".") || host.contains(":") || host.equals("localhost")
                ? Optional.of((owner.equals("/") ? "" : owner.substring(1) + "/") + MARK + host)
                : Optional.empty();
    }

    /** Empty for the path of a stored secret. */
    public static Optional<PullLogin> of(String path) {
        int mark = path.indexOf(MARK);
        return mark < 0
                ? Optional.empty()
                : Optional.of(
                        new PullLogin(path.substring(0, mark).split("/", 2)[0], path.substring(mark + MARK.length())));
    }

    /** Whether it is the path of such a login. */
    public static boolean isOne(String path) {
        return path.contains(MARK);
    }

    /**
     * Gives a task the login for its image, unless it has one of its own.
     *
     * @param exists whether the path of a login has a value
     */
    public static TaskInfo addTo(TaskInfo task, Predicate<String> exists) {
        CommandInfo command = task.command();
        String image = task.container() == null ? null : task.container().image();
        if (image == null
                || task.isDelegated()
                || command.secrets().variables().containsKey(ContainerInfo.PULL_CONFIG_VARIABLE)) {
            return task;
        }
        return path(TaskOwner.pathOf(task.taskId().value()), image)
                .filter(exists)
                .map(path -> {
                    Map<String, String> variables =
                            new HashMap<>(command.secrets().variables());
                    variables.put(ContainerInfo.PULL_CONFIG_VARIABLE, path);
                    return task.withCommand(new CommandInfo(
                            command.uris(),
                            command.environment(),
                            command.shell(),
                            command.value(),
                            command.arguments(),
                            command.user(),
                            new CommandSecrets(variables, command.secrets().files())));
                })
                .orElse(task);
    }
}
