package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.marathonapi.ValidationFailure.Violation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies updates of apps: fills in defaults and checks all rules. Has no side effects.
 *
 * @see <a href="https://mesosphere.github.io/marathon/api-console/index.html">Marathon v2 App</a>
 */
public final class AppSpecs {
    private AppSpecs() {}

    /**
     * Applies an update. The caller must replace service ports that are 0, set {@code version} and {@code versionInfo},
     * and handle updates with {@link AppUpdate#rollbackTo}.
     *
     * @param current the current definition; null for a new app
     * @param partial whether missing fields keep their values; otherwise they get their defaults
     * @throws ValidationFailure with all violations
     */
    public static AppDefinition apply(AppUpdate update, @Nullable AppDefinition current, boolean partial) {
        ObjectNode json = partial && current != null
                ? merged(current, update.fields())
                : update.fields().deepCopy();
        json.put("id", update.id().toString());
        addDefaults(json);
        Findings findings = new Findings();
        AppDefinition app = finish(AppReader.read(new JsonFields("App", json, "", findings), update.id()), json);
        findings.check();
        List<Violation> violations = new ArrayList<>(findings.broken());
        violations.addAll(AppRules.check(app, Layout.APP));
        if (current != null) {
            violations.addAll(VolumeRules.checkChange("/", current, app));
        }
        if (!violations.isEmpty()) {
            throw ValidationFailure.notValid(violations);
        }
        return AutoscaledInstances.onlyScales(update, partial) ? app : AutoscaledInstances.kept(app, current);
    }

    /** Replaces whole top-level fields, and removes fields that only made sense with the old values. */
    private static ObjectNode merged(AppDefinition current, ObjectNode given) {
        ObjectNode json = AppJson.write(current);
        json.remove(List.of("version", "versionInfo"));
        if (given.has("networks") && LegacyFields.isContainerNetwork(given) != !current.usesHostNetwork()) {
            json.remove("portDefinitions");
            if (json.get("container") instanceof ObjectNode container) {
                container.remove("portMappings");
            }
        }
        if (given.has("container") && !current.isResident() && hasPersistentVolume(given)) {
            json.remove(List.of("upgradeStrategy", "unreachableStrategy"));
        }
        if (given.has("container") && current.isResident() && !hasPersistentVolume(given)) {
            json.remove("residency");
        }
        if (given.path("everyNode").asBoolean()) {
            json.put("instances", Math.min(1, current.instances()));
        }
        if (given.has("args")) {
            json.remove("cmd");
        }
        if (given.has("cmd")) {
            json.remove("args");
        }
        json.setAll(given.deepCopy());
        return json;
    }

    /** Fills in defaults that depend on which fields are present. */
    private static void addDefaults(ObjectNode json) {
        boolean containerNetwork = LegacyFields.isContainerNetwork(json);
        if (containerNetwork && !json.has("container")) {
            json.putObject("container").put("type", "MESOS");
        }
        JsonNode container = json.get("container");
        if (containerNetwork && container instanceof ObjectNode object) {
            if (!object.has("portMappings")) {
                object.putArray("portMappings")
                        .addObject()
                        .put("containerPort", 0)
                        .put("name", "default");
            }
            mapDefinedPorts(json, object);
            if (isBridge(json) && object.get("portMappings") instanceof ArrayNode mappings) {
                mappings.forEach(AppSpecs::anyHostPort);
            }
        } else if (!containerNetwork && !json.has("portDefinitions")) {
            json.putArray("portDefinitions").addObject().put("port", 0).put("name", "default");
        }
        boolean resident = hasPersistentVolume(json);
        if (resident && !json.has("residency")) {
            json.putObject("residency");
        }
        addUpgradeStrategy(json, resident);
        if (!json.has("unreachableStrategy") && resident) {
            json.put("unreachableStrategy", "disabled");
        }
    }

    /** Marathon before 1.5 listed mapped ports in {@code portDefinitions}, too. Only their number counts. */
    private static void mapDefinedPorts(ObjectNode json, ObjectNode container) {
        int defined = json.path("portDefinitions").size();
        json.remove("portDefinitions");
        while (container.path("portMappings").size() < defined) {
            container.withArrayProperty("portMappings").addObject().put("containerPort", 0);
        }
    }

    static UpgradeStrategy usualUpgrade(boolean singleInstance, boolean keepsData) {
        return singleInstance
                ? new UpgradeStrategy(0, 0)
                : keepsData ? UpgradeStrategy.RESIDENT : UpgradeStrategy.DEFAULT;
    }

    private static void addUpgradeStrategy(ObjectNode json, boolean resident) {
        UpgradeStrategy usual = usualUpgrade(isSingleInstance(json), resident || hasExternalVolume(json));
        if (!json.has("upgradeStrategy")) {
            json.putObject("upgradeStrategy").put("minimumHealthCapacity", usual.minimumHealthCapacity());
        }
        if (json.get("upgradeStrategy") instanceof ObjectNode strategy && !strategy.has("maximumOverCapacity")) {
            strategy.put("maximumOverCapacity", usual.maximumOverCapacity());
        }
    }

    private static void anyHostPort(JsonNode mapping) {
        if (mapping instanceof ObjectNode object && !object.hasNonNull("hostPort")) {
            object.put("hostPort", 0);
        }
    }

    private static boolean isBridge(JsonNode json) {
        return json.path("networks").path(0).path("mode").asText().equals(Network.Mode.BRIDGE.text());
    }

    private static boolean isSingleInstance(JsonNode json) {
        return json.path("labels")
                .path(AppDefinition.SINGLE_INSTANCE_LABEL)
                .asText()
                .equals("true");
    }

    private static boolean hasPersistentVolume(JsonNode json) {
        return hasVolume(json, "persistent");
    }

    private static boolean hasExternalVolume(JsonNode json) {
        return hasVolume(json, "external");
    }

    private static boolean hasVolume(JsonNode json, String kind) {
        for (JsonNode volume : json.path("container").path("volumes")) {
            if (volume.hasNonNull(kind)) {
                return true;
            }
        }
        return false;
    }

    /** Fills in defaults that depend on values. */
    private static AppDefinition finish(AppBuilder builder, ObjectNode json) {
        AppDefinition app = builder.build();
        AppBuilder finished = app.with();
        finished.dependencies(app.dependencies().stream()
                .map(dependency -> dependency.resolve(app.id()))
                .distinct()
                .toList());
        if (!app.usesHostNetwork()) {
            finished.requirePorts(false);
        }
        boolean hasPorts = json.path("portDefinitions").size() > 0
                || json.path("container").path("portMappings").size() > 0;
        if (hasPorts) {
            finished.healthChecks(
                    app.healthChecks().stream().map(AppSpecs::withPort).toList());
        }
        return finished.build();
    }

    private static AppHealthCheck withPort(AppHealthCheck check) {
        boolean withoutPort = check.portIndex() == null && check.port() == null;
        if (!withoutPort || check.protocol() == AppHealthCheck.Protocol.COMMAND) {
            return check;
        }
        return check.atPort(0);
    }
}
