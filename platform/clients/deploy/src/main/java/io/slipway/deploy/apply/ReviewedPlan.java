package io.slipway.deploy.apply;

import io.slipway.client.json.Json;
import io.slipway.deploy.apply.kinds.Step;
import io.slipway.deploy.apply.source.Declared;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A plan as it was reviewed. It has only hashes, so it can be kept with a build. Pure.
 *
 * @param json the folder and the cluster, and for each object that changes its action and two hashes
 */
record ReviewedPlan(Json json) {
    private static final String FORMAT = "slipwayPlan";

    /** The id of the cluster may be empty. */
    static ReviewedPlan of(Plan plan, String cluster, boolean wipe) {
        Map<String, Json> changes = new TreeMap<>();
        for (Step step : plan.steps()) {
            if (step.action().changes()) {
                changes.put(
                        step.object().key(),
                        Json.object()
                                .with("action", step.action().name())
                                .with("files", step.object().digest())
                                .with("cluster", step.compared() ? Json.of(state(step)) : Json.MISSING));
            }
        }
        plan.removals()
                .forEach(one -> changes.put(
                        one.key(),
                        Json.object()
                                .with("action", wipe ? "WIPE" : "REMOVE")
                                .with(
                                        "cluster",
                                        one.item().digest() + one.item().state())));
        return new ReviewedPlan(Json.object()
                .with(FORMAT, 1)
                .with("cluster", cluster)
                .with("folder", plan.source().name() + " of " + plan.source().path())
                .with("changes", Json.object(changes)));
    }

    /** Only the values that change count, so autoscaling does not. Any other change by hand is one of these. */
    private static String state(Step step) {
        return Declared.digest(
                step.differences().stream().map(one -> one.inWords(false)).toList() + " " + step.restarts()
                        + step.notes());
    }

    /** How the present plan departs from this one; empty if it may be applied. */
    List<String> objections(ReviewedPlan present) {
        if (json.get(FORMAT).number(0) != 1) {
            return List.of("it is no plan from --save-plan");
        }
        List<String> found = new ArrayList<>();
        Stream.of("cluster", "folder")
                .filter(field -> !json.get(field).equals(present.json.get(field)))
                .forEach(field -> found.add(
                        "it is for another " + field + ": " + json.get(field).text("")));
        Set<String> keys = new TreeSet<>(json.get("changes").fields().keySet());
        keys.addAll(present.json.get("changes").fields().keySet());
        for (String key : found.isEmpty() ? keys : Set.<String>of()) {
            Json reviewed = json.at("changes", key);
            Json now = present.json.at("changes", key);
            boolean compared = !reviewed.get("cluster").isMissing();
            if (reviewed.isMissing()) {
                found.add(key + " would change, which was not reviewed");
            } else if (now.isMissing()) {
                found.addAll(compared ? List.of(key + " would no longer change") : List.of());
            } else if (!reviewed.get("files").equals(now.get("files"))) {
                found.add(key + " has another description");
            } else if (compared && !reviewed.equals(now)) {
                found.add(key + " would change in another way");
            }
        }
        return List.copyOf(found);
    }
}
