package io.slipway.cli.deployment;

import io.slipway.cli.command.CommandException;
import io.slipway.client.Deployment;
import io.slipway.client.Release;
import io.slipway.client.SlipwayClient;
import java.util.List;

/** Finds deployments by their id, or by that of their release. The beginning of the id is enough if it is unique. */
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
        List<Release> releases = fitting.isEmpty()
                ? client.releases().list().stream()
                        .filter(release -> release.id().startsWith(prefix))
                        .toList()
                : List.of();
        if (releases.size() == 1) {
            return of(releases.getFirst(), all);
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

    /** Not one that is rolling the release back: cancelling that would bring the failed version again. */
    private static Deployment of(Release release, List<Deployment> running) {
        return running.stream()
                .filter(deployment ->
                        deployment.id().equals(release.deployments().getLast()))
                .filter(_ -> !release.state().equals(Release.ROLLING_BACK))
                .findFirst()
                .orElseThrow(() -> new CommandException("release " + release.id() + " is " + release.state()
                        + "; 'slipway release show " + release.id() + "' shows it."));
    }

    static String actions(List<Deployment.Action> actions) {
        return String.join(
                ", ",
                actions.stream()
                        .map(action -> action.action() + " " + action.app())
                        .toList());
    }
}
