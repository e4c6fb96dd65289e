package io.slipway.deploy.release;

import io.slipway.client.App;
import io.slipway.client.ReleasePlan;
import io.slipway.definitions.comparison.ChangeSummary;
import java.util.Map;
import java.util.Optional;

/**
 * Describes what a release changes, from the cluster's own plan. Pure. The answer to a repeated request has no plan.
 *
 * @param before the apps that exist, by id
 */
record ReleaseDiff(ReleasePlan plan, Map<String, App> before) {
    private Optional<ReleasePlan.AppChange> change(String id) {
        return plan.changes().stream().filter(change -> change.id().equals(id)).findFirst();
    }

    /** The line for one app or pod of the release. */
    String line(String id) {
        return change(id)
                .map(ChangeSummary::of)
                .orElse(id + (before.containsKey(id) ? ": the masters have not said what changes" : " is new"));
    }

    /** Whether the app exists, and its tasks are known to stay. */
    boolean keepsTasks(String id) {
        return change(id)
                .filter(change -> change.action().matches("none|update"))
                .isPresent();
    }

    /** Whether the release has changed nothing of an app but the labels of the build. */
    boolean isUnchanged(App now) {
        App old = before.get(now.id());
        return old != null
                && change(now.id())
                        .map(change -> change.action().equals("none"))
                        .orElse(old.version().equals(now.version()));
    }
}
