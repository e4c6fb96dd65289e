package io.slipway.packages.options;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Another package that a package uses. A section of the options declares one by an option {@code app} whose default
 * is a slash and the name of that package, so released packages declare theirs too. Pure.
 *
 * @param section the name of that section, such as {@code cassandra}
 * @param properties the schemas of its options
 */
public record Dependency(String section, JsonNode properties) {
    /** The option with the id of the other package's app. */
    public static final String APP = "app";

    /** The keyword of an option that gets the path of a secret of that app. */
    static final String KEYWORD = "passedSecret";

    /** The keyword of the option {@code app} if the package also works without that app. */
    static final String OPTIONAL = "optionalApp";

    /** With one of these options the service is outside the cluster. */
    private static final List<String> ELSEWHERE = List.of("servers", "url");

    /** Those in the schema of a package's options. */
    public static List<Dependency> in(JsonNode schema) {
        return schema.path("properties")
                .propertyStream()
                .map(section ->
                        new Dependency(section.getKey(), section.getValue().path("properties")))
                .filter(one -> one.defaultApp().matches("/[a-z0-9-]+"))
                .toList();
    }

    public String defaultApp() {
        return properties.path(APP).path("default").asText();
    }

    /** Whether the package waits for the app. */
    public boolean isRequired() {
        return !properties.path(APP).path(OPTIONAL).asBoolean();
    }

    public String packageName() {
        return defaultApp().substring(1);
    }

    /** The full name of one of its options. */
    public String option(String name) {
        return section + "." + name;
    }

    /** The user's value of one of its options. */
    public Optional<String> value(JsonNode options, String name) {
        return Optional.ofNullable(options.path(section).get(name)).map(JsonNode::asText);
    }

    /** The absolute id of the app that these options name, or of the default. */
    public String app(JsonNode options) {
        return "/" + value(options, APP).orElse(defaultApp()).replaceFirst("^/", "");
    }

    /** False also if the user has switched it off with an empty id. */
    public boolean isInCluster(JsonNode options) {
        return !value(options, APP).equals(Optional.of(""))
                && ELSEWHERE.stream().noneMatch(name -> isSet(options, name));
    }

    /** Whether the user has given the package its own settings for a client, which have a login. */
    public boolean hasOwnClient(JsonNode options) {
        return isSet(options, "client");
    }

    public boolean isSet(JsonNode options, String name) {
        return !value(options, name).orElse("").isEmpty();
    }

    /** For each option that takes a secret of the app, the name of that secret in the app's definition. */
    public Map<String, String> passedSecrets() {
        Map<String, String> passed = new LinkedHashMap<>();
        properties
                .propertyStream()
                .filter(option -> option.getValue().has(KEYWORD))
                .forEach(option -> passed.put(
                        option.getKey(), option.getValue().path(KEYWORD).asText()));
        return passed;
    }

    /** The options for using another app than the default: its id, and the secrets below that id. */
    public Map<String, String> defaultsFor(String app) {
        Map<String, String> moved = new LinkedHashMap<>(Map.of(APP, app));
        properties.forEachEntry((name, schema) -> {
            String usual = schema.path("default").asText();
            if (usual.startsWith(packageName() + "/")) {
                moved.put(name, app.substring(1) + usual.substring(packageName().length()));
            }
        });
        return moved;
    }
}
