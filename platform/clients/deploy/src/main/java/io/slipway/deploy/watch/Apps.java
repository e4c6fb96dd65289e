package io.slipway.deploy.watch;

import io.slipway.client.App;
import io.slipway.client.Pod;
import io.slipway.client.SlipwayClient;
import io.slipway.definitions.DeployException;
import io.slipway.runtime.words.Suggestions;
import java.util.List;
import java.util.Optional;

/** Finds apps by the id that the user typed. */
public final class Apps {
    private Apps() {}

    /**
     * An app, or a pod in the form of one.
     *
     * @param noun {@code pod} finds only pods
     * @throws DeployException if there is none with this id; the message suggests a similar one
     */
    public static App get(SlipwayClient client, String noun, String id) {
        return findAppOrPod(client, noun.equals("pod") ? pod(client, id).id() : id)
                .orElseThrow(() -> unknown(client, id));
    }

    /** @throws DeployException if there is none */
    public static Pod pod(SlipwayClient client, String given) {
        String id = absolute(given);
        List<Pod> pods = client.pods().list();
        return pods.stream().filter(pod -> pod.id().equals(id)).findFirst().orElseThrow(() -> {
            if (client.apps().find(id).isPresent()) {
                return new DeployException("'" + id + "' is an app; 'slipway app --help' lists the commands for apps.");
            }
            return new DeployException(
                    DeployException.Code.NOT_FOUND,
                    "there is no pod '" + id + "'. "
                            + Suggestions.nearest(id, pods.stream().map(Pod::id).toList())
                                    .map(near -> "Did you mean '" + near + "'?")
                                    .orElse("'slipway pod list' lists all pods."));
        });
    }

    /** Empty if neither has this id. */
    public static Optional<App> findAppOrPod(SlipwayClient client, String id) {
        return client.apps().find(id).or(() -> client.pods().findAsApp(id));
    }

    /** Whether a group with apps or pods has this id. */
    public static boolean isGroup(SlipwayClient client, String id) {
        return client.groups()
                .find(absolute(id))
                .filter(group -> !GroupMembers.of(absolute(id), group).isEmpty())
                .isPresent();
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
    public static DeployException unknown(SlipwayClient client, String id) {
        List<String> ids = client.apps().list().stream().map(App::id).toList();
        if (ids.stream().anyMatch(one -> one.startsWith(absolute(id) + "/"))) {
            return new DeployException(
                    DeployException.Code.NOT_FOUND,
                    "there is no app '" + absolute(id)
                            + "', but a group. 'slipway group' has history, rollback, log and scale for all its apps.");
        }
        String hint = Suggestions.nearest(absolute(id), ids)
                .map(near -> " Did you mean '" + near + "'?")
                .orElse(
                        ids.isEmpty()
                                ? " There are no apps; create one with 'slipway deploy -f FILE'."
                                : " 'slipway app list' lists all apps.");
        return new DeployException(DeployException.Code.NOT_FOUND, "there is no app '" + absolute(id) + "'." + hint);
    }

    /** The absolute id of a group below the root. */
    public static String groupPath(String typed) {
        String path = absolute(typed).replaceFirst("/+$", "");
        if (path.isEmpty()) {
            throw DeployException.invalid("GROUP '" + typed + "' is the root; name a group below it.");
        }
        return path;
    }
}
