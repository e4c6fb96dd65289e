package io.slipway.packages.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.http.Precondition;
import io.slipway.json.Json;
import io.slipway.packages.options.StoredData;
import io.slipway.packages.render.PackageLabels;
import io.slipway.packages.repository.Catalog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An installed package: the app or group that was created from it.
 *
 * @param id the id of the app or group
 * @param apps at least one
 */
public record Installed(String id, boolean group, List<JsonNode> apps) {
    public Installed {
        apps = List.copyOf(apps);
    }

    /** Finds the installed packages in a list of apps, sorted by package name and id. */
    static List<Installed> in(JsonNode apps) {
        Map<String, List<JsonNode>> byId = new LinkedHashMap<>();
        for (JsonNode app : apps) {
            if (app.path("labels").has(PackageLabels.NAME)) {
                byId.computeIfAbsent(idOf(app), _ -> new ArrayList<>()).add(app);
            }
        }
        return byId.entrySet().stream()
                .map(entry -> new Installed(
                        entry.getKey(),
                        entry.getValue().get(0).path("labels").has(PackageLabels.GROUP),
                        entry.getValue()))
                .sorted(Comparator.comparing(Installed::packageName).thenComparing(Installed::id))
                .toList();
    }

    private static String idOf(JsonNode app) {
        return app.path("labels")
                .path(PackageLabels.GROUP)
                .asText(app.path("id").asText());
    }

    public String packageName() {
        return labels().path(PackageLabels.NAME).asText();
    }

    public String packageVersion() {
        return labels().path(PackageLabels.VERSION).asText();
    }

    /** The URL of the package's repository. */
    public String sourceUri() {
        return labels().path(PackageLabels.SOURCE).asText();
    }

    /**
     * The package definition at the time of the installation. Contains only the name and version if the labels have no
     * more.
     */
    public ObjectNode definition() {
        return PackageLabels.definition(labels())
                .orElseGet(() -> JsonNodeFactory.instance
                        .objectNode()
                        .put("name", packageName())
                        .put("version", packageVersion()));
    }

    /**
     * The package definition at the time of the installation. If the labels do not contain it, as with older versions
     * of Cosmos, it is taken from the repositories.
     */
    public Optional<PackageDefinition> definition(Catalog catalog) {
        return PackageLabels.definition(labels())
                .flatMap(Installed::usable)
                .or(() -> catalog.find(packageName(), packageVersion()).map(Catalog.Entry::definition));
    }

    /**
     * The version that an update would install: a later release, or a changed definition of the installed version.
     * Empty if there is none, or if it does not accept an upgrade from the installed version.
     */
    public Optional<String> update(Catalog catalog) {
        return definition(catalog)
                .flatMap(current -> catalog.find(packageName(), null)
                        .map(Catalog.Entry::definition)
                        .filter(offered -> isUpdate(current, offered))
                        .map(PackageDefinition::version));
    }

    private static boolean isUpdate(PackageDefinition current, PackageDefinition offered) {
        if (offered.version().equals(current.version())) {
            // Read again, because equal numbers of different Java types are not equal nodes.
            return !Json.parse(Json.bytes(offered.json())).equals(Json.parse(Json.bytes(current.json())));
        }
        return offered.releaseVersion() >= current.releaseVersion()
                && (offered.upgradesFrom().contains("*")
                        || offered.upgradesFrom().contains(current.version()));
    }

    private static Optional<PackageDefinition> usable(ObjectNode json) {
        try {
            return Optional.of(new PackageDefinition(json));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** What its package says about its data. */
    public StoredData storedData(Catalog catalog) {
        Stream<JsonNode> releases = catalog.releases(packageName()).flatMap(one -> one.config().stream());
        return StoredData.in(Stream.concat(Stream.of(definition().path("config")), releases));
    }

    /** The id of the app that knows about its data. */
    String keeper(StoredData data) {
        List<String> named = Stream.of(data.app().split(","))
                .map(app -> app.isEmpty() ? id : id + "/" + app)
                .toList();
        return named.stream()
                .filter(one ->
                        apps.stream().anyMatch(app -> app.path("id").asText().equals(one)))
                .findFirst()
                .orElse(named.getLast());
    }

    /** The user's options; empty if they were not stored. */
    public Optional<ObjectNode> options() {
        return PackageLabels.options(labels());
    }

    /** For {@code If-Match}. It changes with its options and its definition, but not when it is scaled. */
    public String version() {
        return Precondition.versionOf(labels().path(PackageLabels.OPTIONS).asText()
                + labels().path(PackageLabels.DEFINITION).asText());
    }

    /** The names under which the apps register as Mesos frameworks. */
    List<String> frameworkNames() {
        return apps.stream()
                .map(app ->
                        app.path("labels").path(PackageLabels.FRAMEWORK_NAME).asText())
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /** The path of the app or group in the scheduler's API. */
    String path() {
        return (group ? "/v2/groups" : "/v2/apps") + id;
    }

    private JsonNode labels() {
        return apps.get(0).path("labels");
    }
}
