package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.paths.Tree;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.RunSpecJson;
import io.slipway.scheduler.app.Versions;
import io.slipway.scheduler.operations.ReleaseChange;
import java.util.List;
import java.util.Optional;

/**
 * What a release does to one app or pod, in the API.
 *
 * @param action create, restart, update (its tasks stay) or none
 * @param before the complete definitions, if it exists and they differ
 */
record ChangeView(
        String id,
        String action,
        List<String> reasons,
        @Tree("object") Optional<JsonNode> before,
        @Tree("object") Optional<JsonNode> after) {
    static List<ChangeView> of(List<ReleaseChange> changes) {
        return changes.stream().map(ChangeView::of).toList();
    }

    private static ChangeView of(ReleaseChange change) {
        Optional<RunSpec> before = Optional.ofNullable(change.before())
                .filter(old -> change.restarts() || Versions.between(old, change.after()) == Versions.Change.SCALING);
        String action = change.before() == null
                ? "create"
                : change.restarts() ? "restart" : before.isPresent() ? "update" : "none";
        return new ChangeView(
                change.after().id().toString(),
                action,
                change.reasons(),
                before.map(RunSpecJson::write),
                before.map(any -> RunSpecJson.write(change.after())));
    }
}
