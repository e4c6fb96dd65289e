package io.slipway.cli.secret;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.DurationConverter;
import io.slipway.cli.connection.Context;
import io.slipway.client.Change;
import io.slipway.client.ClientException;
import io.slipway.client.Secret;
import io.slipway.client.SlipwayClient;
import io.slipway.deploy.watch.Rollout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Restarts the apps and pods that use a secret, and has the options for that. */
final class Restarts {

    @Option(names = "--force", description = "Cancel other deployments that are changing what is restarted.")
    private boolean force;

    @Option(names = "--wait", description = "Wait until the restarts have finished.")
    private boolean wait;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "10m",
            converter = DurationConverter.class,
            description = "With --wait: maximum time for each, such as 90s or 10m. Default: ${DEFAULT-VALUE}.")
    private Duration timeout = Duration.ofMinutes(10);

    /** @throws CommandException (usage) for options that would have no effect */
    void check(boolean restart) {
        if (!restart && (force || wait)) {
            throw CommandException.usage("--force and --wait are about restarts; add --restart.");
        }
    }

    /** The last line, for the result of {@link #run}. */
    String summary(List<String> ids) {
        return (wait ? "Restarted " : "Began to restart ") + String.join(", ", ids) + ".";
    }

    /** The value has changed already, so the command must not fail for the sake of a remark. */
    private static Stream<Secret.User> users(SlipwayClient client, String path) {
        try {
            return client.secrets().describe(path).stream().flatMap(secret -> secret.users().stream());
        } catch (ClientException e) {
            return Stream.empty();
        }
    }

    /** After a new value: restarts the users if that is wanted, and otherwise names those that keep the old one. */
    List<String> afterChange(Context context, SlipwayClient client, String path, boolean restart) {
        if (restart) {
            return run(context, client, path);
        }
        List<String> outdated = users(client, path)
                .filter(user -> user.outdated() > 0)
                .map(Secret.User::id)
                .toList();
        if (!outdated.isEmpty()) {
            context.terminal()
                    .note("Tasks of " + String.join(", ", outdated) + " keep their value until 'slipway secret restart "
                            + path + "'. If it is a password that has changed, their new connections fail.");
        }
        return List.of();
    }

    /**
     * Returns the ids of what it has restarted.
     *
     * @throws CommandException if one was refused, after all others have been started
     */
    List<String> run(Context context, SlipwayClient client, String path) {
        return run(context, client, path, user -> true);
    }

    /** Restarts only some of the users. */
    List<String> run(Context context, SlipwayClient client, String path, Predicate<Secret.User> which) {
        Map<String, Change> started = new LinkedHashMap<>();
        List<String> refused = new ArrayList<>();
        for (Secret.User user :
                SecretShow.get(client, path).users().stream().filter(which).toList()) {
            try {
                if (user.id().isEmpty() && !user.kind().equals("job")) {
                    refused.add("a hidden " + user.kind() + ": ask an operator");
                } else if (user.instances() > 0) {
                    started.put(user.id(), client.apps().restart(user.id(), force));
                    context.terminal().note("Restarting " + user.kind() + " " + user.id() + ".");
                }
            } catch (ClientException e) {
                refused.add(user.id() + ": " + e.getMessage()
                        + (e.body().get("deployments").isArray() && !force
                                ? " ('slipway secret restart " + path + " --force')"
                                : ""));
            }
        }
        if (!refused.isEmpty()) {
            throw new CommandException(
                    "these users of " + path + " were not restarted:\n  " + String.join("\n  ", refused));
        }
        if (wait) {
            started.forEach((id, change) -> new Rollout(context, client).await(change, List.of(id), timeout));
        }
        return List.copyOf(started.keySet());
    }
}
