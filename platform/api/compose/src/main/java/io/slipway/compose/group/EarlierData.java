package io.slipway.compose.group;

import io.slipway.client.Volumes;
import io.slipway.client.json.Json;
import io.slipway.marathonapi.DataUse;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the apps of earlier deployments mount. */
record EarlierData(List<Json> apps) {
    Optional<Json> app(Service service) {
        return apps.stream().filter(app -> id(app).equals(service.id())).findFirst();
    }

    boolean isInEngine(String volume) {
        return apps.stream()
                .flatMap(EarlierData::volumes)
                .anyMatch(one -> one.at("external", "name").text("").equals(volume));
    }

    /** The paths of a service's persistent volumes, with their names in the file; empty for anonymous ones. */
    Map<String, String> persistent(Service service) {
        return app(service).map(EarlierData::persistent).orElse(Map.of());
    }

    private static Map<String, String> persistent(Json app) {
        Map<String, String> names = new LinkedHashMap<>();
        volumes(app)
                .filter(one -> one.get("persistent").isObject())
                .forEach(one -> names.put(one.get("containerPath").text(""), ""));
        app.get("labels").fields().forEach((label, path) -> {
            if (label.startsWith(DataUse.NAME_LABEL)) {
                names.replace(path.text(""), label.substring(DataUse.NAME_LABEL.length()));
            }
        });
        return names;
    }

    /** Whether any app has this volume of the file as a persistent one. */
    boolean isPersistent(String volume) {
        return apps.stream().anyMatch(app -> persistent(app).containsValue(volume));
    }

    /** Those of these apps that write to a mount of a service with a new name, which is probably theirs. */
    Stream<String> replacedBy(Service service, Draft draft, List<String> orphans) {
        return apps.stream()
                .filter(app -> service.isSingle()
                        && app(service).isEmpty()
                        && orphans.contains(id(app))
                        && !Collections.disjoint(written(app), written(draft.json())))
                .map(EarlierData::id);
    }

    /** Volumes are given by their names in the file. */
    private static List<String> written(Json app) {
        String group = Volumes.groupOf(id(app)).substring(1).replace('/', '_') + "_";
        return Stream.concat(
                        persistent(app).values().stream().filter(name -> !name.isEmpty()),
                        volumes(app)
                                .filter(one -> one.get("mode").text("").equals("RW"))
                                .flatMap(one -> one
                                        .get("hostPath")
                                        .text()
                                        .or(one.at("named", "name")::text)
                                        .or(() -> one.at("external", "name")
                                                .text()
                                                .map(name ->
                                                        name.replaceFirst("^(slipway_)?" + Pattern.quote(group), "")))
                                        .stream()))
                .toList();
    }

    private static Stream<Json> volumes(Json app) {
        return app.at("container", "volumes").items().stream();
    }

    private static String id(Json app) {
        return app.get("id").text("");
    }
}
