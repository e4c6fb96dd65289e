package io.slipway.deploy.release;

import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.definitions.file.Specification;
import io.slipway.definitions.translation.Member;
import io.slipway.deploy.Caller;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The apps and pods that run in the groups of a file, which does not have them. Packages are none. */
record Orphans(Caller caller, SlipwayClient client) {
    private static final Pattern CLAIM = Pattern.compile("\"(HAPROXY_|DCOS_SERVICE_NAME|(?i:VIP))");

    /** @param needed whether a failure to find them ends the command */
    List<App> of(Specification file, boolean needed) {
        Set<String> groups = new HashSet<>(Set.of(file.id()));
        file.ids().forEach(id -> groups.add(Member.resolved(id, "..")));
        groups.remove("/"); // a file of the root says nothing about the apps of others
        return members(find(file.id(), needed), groups)
                .filter(one -> !file.ids().contains(one.id()) && !one.labels().containsKey("DCOS_PACKAGE_NAME"))
                .toList();
    }

    static boolean hasData(App app) {
        return Stream.of(app.json(), app.json().get("container"))
                .flatMap(holder -> holder.get("volumes").items().stream())
                .anyMatch(volume -> volume.get("persistent").isObject()
                        || volume.get("named").isObject());
    }

    /** Whether it may have a host, a service port at edge, a service name or a virtual IP. */
    static boolean hasClaims(App app) {
        return CLAIM.matcher(app.json().toString()).find();
    }

    static String warning(App orphan) {
        return orphan.id() + " is not in the file; a deployment with --remove-orphans removes it.";
    }

    /** Names or removes them. Their data stays. */
    void handle(List<App> orphans, boolean remove, boolean dryRun) {
        for (App orphan : orphans) {
            if (!remove) {
                caller.warn(warning(orphan));
                continue;
            }
            caller.note((dryRun ? "would remove " : "removing ") + orphan.id() + ", which is not in the file"
                    + (hasData(orphan) ? "; its data stays, see 'slipway volume list --orphans'" : ""));
            if (!dryRun && orphan.isPod()) {
                client.pods().remove(orphan.id(), false);
            } else if (!dryRun) {
                client.apps().remove(orphan.id(), false, false);
            }
        }
    }

    /** The command must not fail for the sake of a warning. */
    private Json find(String group, boolean needed) {
        try {
            return client.groups().find(group).orElse(Json.MISSING);
        } catch (ClientException e) {
            if (needed) {
                throw e;
            }
            return Json.MISSING;
        }
    }

    private static Stream<App> members(Json group, Set<String> groups) {
        Stream<App> own = Stream.of("apps", "pods")
                .filter(any -> groups.contains(group.get("id").text("")))
                .flatMap(list -> group.get(list).items().stream())
                .map(App::new);
        return Stream.concat(own, group.get("groups").items().stream().flatMap(inner -> members(inner, groups)));
    }
}
