package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.client.App;
import io.slipway.client.SlipwayClient;
import io.slipway.runtime.words.Suggestions;
import java.util.List;
import java.util.Optional;

/** Finds apps by the id that the user typed. */
public final class Apps {
    private Apps() {}

    /** @throws CommandException if there is no app with this id; the message suggests a similar one */
    public static App get(SlipwayClient client, String id) {
        return client.apps().find(id).orElseThrow(() -> unknown(client, id));
    }

    /** The same for commands that treat pods as apps. */
    public static App getAppOrPod(SlipwayClient client, String id) {
        return findAppOrPod(client, id).orElseThrow(() -> unknown(client, id));
    }

    /** Empty if neither has this id. */
    public static Optional<App> findAppOrPod(SlipwayClient client, String id) {
        return client.apps().find(id).or(() -> client.pods().findAsApp(id));
    }

    /** The word for it in commands. */
    public static String noun(App app) {
        return app.isPod() ? "pod" : "app";
    }

    /** The id with a leading slash, as in the scheduler. */
    public static String absolute(String id) {
        return id.startsWith("/") ? id : "/" + id;
    }

    /** The error for an id that no app has, with a hint. */
    public static CommandException unknown(SlipwayClient client, String id) {
        if (client.pods().find(id).isPresent()) {
            return new CommandException("'" + absolute(id) + "' is a pod, which this command does not support."
                    + " 'slipway pod --help' lists the commands for pods.");
        }
        List<String> ids = client.apps().list().stream().map(App::id).toList();
        String hint = Suggestions.nearest(absolute(id), ids)
                .map(near -> " Did you mean '" + near + "'?")
                .orElse(
                        ids.isEmpty()
                                ? " There are no apps; create one with 'slipway app add'."
                                : " 'slipway app list' lists all apps.");
        return new CommandException("there is no app '" + absolute(id) + "'." + hint);
    }
}
