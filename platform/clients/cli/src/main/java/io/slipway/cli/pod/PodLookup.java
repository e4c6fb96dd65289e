package io.slipway.cli.pod;

import io.slipway.cli.app.Apps;
import io.slipway.cli.command.CommandException;
import io.slipway.client.Pod;
import io.slipway.client.SlipwayClient;
import io.slipway.runtime.words.Suggestions;
import java.util.List;

/** Finds pods by the id that the user typed. */
final class PodLookup {
    private PodLookup() {}

    /** @throws CommandException if there is no pod with this id; the message suggests a similar one */
    static Pod get(SlipwayClient client, String given) {
        String id = Apps.absolute(given);
        List<Pod> pods = client.pods().list();
        return pods.stream().filter(pod -> pod.id().equals(id)).findFirst().orElseThrow(() -> {
            if (client.apps().find(id).isPresent()) {
                return new CommandException(
                        "'" + id + "' is an app; 'slipway app --help' lists the commands for apps.");
            }
            return new CommandException("there is no pod '" + id + "'. "
                    + Suggestions.nearest(id, pods.stream().map(Pod::id).toList())
                            .map(near -> "Did you mean '" + near + "'?")
                            .orElse("'slipway pod list' lists all pods."));
        });
    }
}
