package io.slipway.cli.release;

import io.slipway.cli.command.CommandException;
import io.slipway.client.Release;
import io.slipway.client.SlipwayClient;
import java.util.List;

/** Finds releases by id. The beginning of the id is enough if it is unique. */
public final class Releases {
    static final String PARAMETER = "Id of the release; the beginning is enough. Or /APP for its newest release.";

    private Releases() {}

    public static Release get(SlipwayClient client, String prefix) {
        List<Release> fitting = client.releases().list().stream()
                .filter(release -> release.id().startsWith(prefix)
                        || release.deployments().stream().anyMatch(id -> id.startsWith(prefix))
                        || release.apps().contains(prefix))
                .toList();
        if (fitting.size() == 1 || (!fitting.isEmpty() && prefix.startsWith("/"))) {
            return fitting.get(0);
        }
        throw new CommandException(
                fitting.isEmpty()
                        ? "no release '" + prefix + "'; 'slipway release list' shows running and recent releases."
                        : "'" + prefix + "' matches several releases: "
                                + String.join(
                                        ", ", fitting.stream().map(Release::id).toList())
                                + "; use a longer prefix.");
    }

    static String follow(Release release) {
        return "'slipway release wait " + release.id() + "' follows it.";
    }

    /** The phase of an active blue-green or canary release with its weight, or else the state. */
    static String state(Release release) {
        return release.stage()
                .filter(stage -> release.state().equals(Release.DEPLOYING))
                .map(stage -> stage.phase() + " " + stage.weight() + "%")
                .orElse(release.state());
    }
}
