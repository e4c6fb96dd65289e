package io.slipway.deploy.release;

import io.slipway.client.App;
import io.slipway.client.Change;
import io.slipway.client.Pod;
import io.slipway.client.Refusal;
import io.slipway.client.ReleasePlan;
import io.slipway.client.ReleasePolicy;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.definitions.file.Specification;
import io.slipway.deploy.watch.Rollout;
import io.slipway.runtime.codes.WarningCode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes the hosts of a release from the apps that have them. They serve until it is live, so no request is lost. */
record HostMove(Releaser releaser) {
    /** The apps and pods that have hosts of a release, as they are without those hosts. */
    List<Json> givers(Specification desired, ReleasePolicy policy) {
        SlipwayClient client = releaser.client();
        Set<String> claims = releaser
                .warnings()
                .muted(() -> client.releases().preview(desired.apps(), policy, releaser.outageRetry()::hasTimeLeft))
                .codedWarnings()
                .stream()
                .filter(warning -> warning.is(WarningCode.HOST_TAKEN))
                .map(ReleasePlan.CodedWarning::subject)
                .collect(Collectors.toSet());
        List<Json> others = releaser.patiently(() -> Stream.concat(
                        client.apps().list().stream().map(App::json),
                        client.pods().list().stream().map(Pod::definition))
                .filter(one -> !desired.ids().contains(one.get("id").text("")))
                .toList());
        return new HostLabels(claims).removedFrom(others);
    }

    /** Of an app only the labels are sent, so it keeps its image. Its other mistakes must not stop the move. */
    void take(Json giver) {
        App app = new App(giver);
        boolean dryRun = releaser.terms().dryRun();
        releaser.caller()
                .note((dryRun ? "would take" : "taking") + " the hosts from " + app.id()
                        + ", which restarts it; remove them from its file too");
        if (!dryRun) {
            SlipwayClient client = releaser.client().refusing(Refusal.NOTHING);
            boolean force = releaser.terms().chosen().force();
            Change change = app.isPod()
                    ? client.pods().replace(app.id(), giver, force)
                    : client.apps().update(app.id(), Json.object().with("labels", giver.get("labels")), force);
            new Rollout(releaser.caller(), client)
                    .await(change, List.of(app.id()), releaser.terms().timeout());
        }
    }
}
