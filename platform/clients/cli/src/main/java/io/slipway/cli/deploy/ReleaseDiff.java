package io.slipway.cli.deploy;

import io.slipway.cli.definition.Kind;
import io.slipway.client.App;
import io.slipway.client.ReleasePlan;
import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Describes what a release changes, from the cluster's own plan. Pure. Without one, as from masters of release 0.2.0,
 * it estimates that from the definitions.
 *
 * @param before the apps that exist, by id
 */
record ReleaseDiff(ReleasePlan plan, Map<String, App> before) {
    private Optional<ReleasePlan.AppChange> change(String id) {
        return plan.changes().stream().filter(change -> change.id().equals(id)).findFirst();
    }

    /** The line for one definition of the release. */
    String line(Json app) {
        String id = app.get("id").text("");
        if (change(id).map(change -> change.action().equals("create")).orElse(!before.containsKey(id))) {
            return id + " is new";
        }
        List<String> changes = change(id).map(ReleaseDiff::planned).orElseGet(() -> estimated(app));
        return id + ": " + (changes.isEmpty() ? "no changes" : String.join("; ", changes));
    }

    private static List<String> planned(ReleasePlan.AppChange change) {
        List<String> lines = new ArrayList<>(DefinitionDiff.between(change.before(), change.after()));
        lines.addAll(change.reasons());
        return lines.isEmpty() && !change.action().equals("none") ? List.of("the definition has changed") : lines;
    }

    private List<String> estimated(Json app) {
        Map<String, Json> effective = new LinkedHashMap<>(app.fields());
        effective.keySet().retainAll(Kind.of(app).shape().fields().keySet());
        return DefinitionDiff.to(
                Objects.requireNonNull(before.get(app.get("id").text(""))).json(), Json.object(effective));
    }

    /** Whether the app exists, and its tasks are not replaced. */
    boolean keepsTasks(Json app) {
        App present = before.get(app.get("id").text(""));
        return present != null
                && change(present.id())
                        .map(change -> !change.action().equals("restart"))
                        .orElseGet(() ->
                                estimated(app.with("instances", Json.MISSING)).isEmpty()
                                        && present.json()
                                                .get("labels")
                                                .fields()
                                                .equals(app.get("labels").fields()));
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
