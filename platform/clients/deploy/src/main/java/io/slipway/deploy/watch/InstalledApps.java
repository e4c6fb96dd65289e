package io.slipway.deploy.watch;

import io.slipway.client.App;
import io.slipway.client.Change;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.deploy.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The apps of an installed package: a single app, or those of a group.
 *
 * @param id that of the package
 * @param change their running deployment, if there is one, and their newest version
 */
public record InstalledApps(String id, List<String> apps, Change change) {

    /** Their ids; empty if there are none. */
    public static List<String> of(SlipwayClient client, String id) {
        Optional<App> app = client.apps().find(id);
        if (app.isPresent()) {
            return List.of(app.get().id());
        }
        return client.groups().find(id).map(InstalledApps::ids).orElse(List.of());
    }

    /** As they are now, which is right after a change. */
    public static InstalledApps read(SlipwayClient client, String id) {
        List<String> ids = of(client, id);
        List<App> apps =
                ids.stream().flatMap(one -> client.apps().find(one).stream()).toList();
        return new InstalledApps(
                id,
                ids,
                new Change(
                        apps.stream()
                                .flatMap(app -> app.deployments().stream())
                                .findFirst()
                                .orElse(""),
                        apps.stream().map(App::version).max(String::compareTo).orElse("")));
    }

    /** Returns when they are ready. Fails as {@link Rollout#await} does. */
    public void await(Caller caller, SlipwayClient client, Duration limit) {
        if (apps.isEmpty()) {
            throw Outcome.gone(id);
        }
        new Rollout(caller, client).await(change, apps, used(client), limit);
    }

    /** The apps of the packages that it needs. They only explain a wait, so it must not fail for them. */
    private List<String> used(SlipwayClient client) {
        try {
            return client.packages().resolvedOptions(id).fields().values().stream()
                    .flatMap(section -> section.get("app").text().stream())
                    .map(Apps::absolute)
                    .filter(app -> app.matches("(/[a-z0-9][a-z0-9.-]*)+")
                            && client.apps().find(app).isPresent())
                    .toList();
        } catch (ClientException e) {
            return List.of();
        }
    }

    private static List<String> ids(Json group) {
        List<String> ids = new ArrayList<>();
        group.get("apps").items().forEach(app -> ids.add(app.get("id").text("")));
        group.get("groups").items().forEach(inner -> ids.addAll(ids(inner)));
        return ids;
    }
}
