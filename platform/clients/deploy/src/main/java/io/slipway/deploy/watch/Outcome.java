package io.slipway.deploy.watch;

import io.slipway.client.App;
import io.slipway.client.Change;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Tells a deployment that has done its work from one that was cancelled or replaced. Versions sort as texts. */
record Outcome(SlipwayClient client, Change change) {
    static DeployException gone(String id) {
        return new DeployException(id + " is gone: it was removed, or its deployment was cancelled.");
    }

    /** @throws DeployException if the app or pod does not run what the change has defined */
    void require(String id) {
        Apps.findAppOrPod(client, id).filter(any -> !change.version().isEmpty()).ifPresent(app -> {
            if (app.version().compareTo(change.version()) > 0 && !isOnlyAutoscaled(app)) {
                throw new DeployException("the change of " + id + " was cancelled, or replaced by another at "
                        + app.version() + "; 'slipway " + Apps.noun(app) + " history " + id + "' shows its versions.");
            }
            if (keepsEarlierTasks(app)) {
                throw new DeployException("the deployment of " + id + " ended while instances still run an earlier"
                        + " version; 'slipway " + Apps.noun(app) + " restart " + id + "' replaces them.");
            }
        });
    }

    private boolean isOnlyAutoscaled(App app) {
        if (app.json().get("autoscale").fields().isEmpty() || configured(app).compareTo(change.version()) > 0) {
            return false;
        }
        List<String> versions =
                app.isPod() ? client.pods().versions(app.id()) : client.apps().versions(app.id());
        return versions.stream()
                .filter(version -> version.compareTo(change.version()) <= 0)
                .findFirst()
                .filter(ours -> withoutScale(app, ours).equals(withoutScale(app, app.version())))
                .isPresent();
    }

    private Json withoutScale(App app, String version) {
        Json json = app.isPod()
                ? client.pods().version(app.id(), version)
                : client.apps().version(app.id(), version);
        return json.with("version", Json.MISSING)
                .with("instances", Json.MISSING)
                .with("scaling", Json.MISSING)
                .with("versionInfo", configured(new App(json)));
    }

    /** As after {@code deployment cancel --keep}. An app on every node may pass over nodes, and says so itself. */
    private boolean keepsEarlierTasks(App app) {
        Map<Boolean, Long> current = app.tasks().stream()
                .filter(task -> task.running())
                .map(task -> task.json().get("configVersion").text(change.version()))
                .collect(Collectors.partitioningBy(change.version()::equals, Collectors.counting()));
        return configured(app).equals(change.version())
                && !app.json().get("coverage").isObject()
                && current.getOrDefault(false, 0L) > 0
                && current.getOrDefault(true, 0L) < app.wanted();
    }

    private static String configured(App app) {
        return app.json().at("versionInfo", "lastConfigChangeAt").text("");
    }
}
