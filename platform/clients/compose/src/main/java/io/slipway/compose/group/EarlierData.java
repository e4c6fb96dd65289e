package io.slipway.compose.group;

import io.slipway.client.json.Json;
import io.slipway.yaml.Yaml;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where earlier deployments have put data. In Compose it follows the name of its volume, but a persistent volume
 * belongs to one path of one app. So a harmless edit could start a database on an empty folder.
 */
record EarlierData(List<Json> apps) {
    /** With the name of a volume in the file, the label that has the path of its persistent volume. */
    static final String LABEL = "SLIPWAY_COMPOSE_VOLUME_";

    boolean isInEngine(String volume) {
        return apps.stream()
                .flatMap(EarlierData::volumes)
                .anyMatch(one -> one.at("external", "name").text("").equals(volume));
    }

    /** Whether any app has this volume of the file as a persistent one. */
    boolean isPersistent(String volume) {
        return apps.stream().anyMatch(app -> app.get("labels").fields().containsKey(LABEL + volume));
    }

    boolean isPersistent(Service service, Yaml mount) {
        return apps.stream()
                .filter(app -> id(app).equals(service.id()))
                .flatMap(EarlierData::volumes)
                .anyMatch(one -> one.get("persistent").isObject()
                        && one.get("containerPath")
                                .text("")
                                .equals(mount.get("target").text()));
    }

    /** Refuses the mount of a named volume that would not have that volume's data. */
    void requireSameData(Service service, Yaml mount, boolean ofEngine) {
        String name = mount.get("source").text();
        for (Json app : apps) {
            app.get("labels").fields().forEach((label, path) -> {
                boolean samePath =
                        !ofEngine && path.text("").equals(mount.get("target").text());
                boolean samePlace = samePath && id(app).equals(service.id());
                if (label.equals(LABEL + name) && !samePlace) {
                    throw mount.wrong("'" + name + "' would be empty here: its data is the persistent volume "
                            + path.text("") + " of " + id(app) + ". " + advice(id(app), samePath, ofEngine));
                }
                if (label.startsWith(LABEL) && !label.equals(LABEL + name) && samePlace) {
                    throw mount.wrong("'" + name + "' would get the data of '" + label.substring(LABEL.length())
                            + "'. Keep that name, or first run 'slipway app remove " + id(app)
                            + "', with --wipe to delete the data");
                }
            });
        }
    }

    private static String advice(String app, boolean renamed, boolean ofEngine) {
        return renamed
                ? "A renamed service keeps it with 'x-slipway: {id: " + app.replaceFirst(".*/", "") + "}'"
                : "Save it with 'slipway volume backup " + app + " FILE', run 'slipway app remove " + app
                        + "', deploy, and "
                        + (ofEngine ? "unpack it into the engine's volume" : "run 'slipway volume restore'");
    }

    /** Refuses a renamed service that would write to a folder while its app of the old name still does. */
    void requireOneWriter(Service service, Draft draft, List<String> orphans) {
        if (!service.isSingle() || apps.stream().anyMatch(app -> id(app).equals(service.id()))) {
            return;
        }
        for (Json app : apps) {
            if (orphans.contains(id(app)) && !Collections.disjoint(written(app), written(draft.json()))) {
                throw service.yaml()
                        .wrong(id(app) + " has left the file, but still writes to a mount of '" + service.name()
                                + "'; first run 'slipway app remove " + id(app) + " --wait'");
            }
        }
    }

    private static List<String> written(Json app) {
        return volumes(app)
                .filter(one -> one.get("mode").text("").equals("RW"))
                .flatMap(one -> one.get("hostPath").text().or(one.at("external", "name")::text).stream())
                .toList();
    }

    private static Stream<Json> volumes(Json app) {
        return app.at("container", "volumes").items().stream();
    }

    private static String id(Json app) {
        return app.get("id").text("");
    }
}
