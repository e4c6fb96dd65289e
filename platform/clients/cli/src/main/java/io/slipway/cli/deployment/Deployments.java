package io.slipway.cli.deployment;

import io.slipway.cli.command.CommandException;
import io.slipway.client.Deployment;
import io.slipway.client.SlipwayClient;
import java.util.List;

/** Finds deployments by id. The beginning of the id is enough if it is unique. */
final class Deployments {
    private Deployments() {}

    static Deployment get(SlipwayClient client, String prefix) {
        List<Deployment> all = client.deployments().list();
        List<Deployment> fitting = all.stream()
                .filter(deployment -> deployment.id().startsWith(prefix))
                .toList();
        if (fitting.size() == 1) {
            return fitting.get(0);
        }
        List<String> ids = all.stream().map(Deployment::id).toList();
        throw new CommandException(
                fitting.isEmpty()
                        ? "no running deployment '" + prefix + "'; "
                                + (ids.isEmpty()
                                        ? "no deployments are running."
                                        : "running deployments: " + String.join(", ", ids) + ".")
                        : "'" + prefix + "' matches several deployments: " + String.join(", ", ids)
                                + "; use a longer prefix.");
    }

    static String actions(List<Deployment.Action> actions) {
        return String.join(
                ", ",
                actions.stream()
                        .map(action -> action.action() + " " + action.app())
                        .toList());
    }
}
