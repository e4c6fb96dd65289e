package io.slipway.cli.deploy;

import io.slipway.client.App;
import io.slipway.client.json.Json;
import io.slipway.marathonapi.ReleaseLabels;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Describes the differences between two definitions of an app. Values of environment variables are never shown: they
 * may be passwords, and many people can read a build log. Pure.
 */
final class DefinitionDiff {
    private static final int VALUE_MAX = 60;

    /** Shown elsewhere, or set by the scheduler. */
    private static final Set<String> IGNORED = Set.of("id", "version", "versionInfo", "ports", "uris", "files");

    /** Marathon's defaults for numbers. */
    private static final Map<String, BigDecimal> DEFAULTS =
            Map.of("cpus", BigDecimal.ONE, "mem", BigDecimal.valueOf(128), "disk", BigDecimal.ZERO);

    /** Fields that a definition removes if it does not contain them. */
    private static final Set<String> ABSENT = Set.of(
            "cmd",
            "args",
            "user",
            "env",
            "labels",
            "constraints",
            "secrets",
            "fetch",
            "container",
            "healthChecks",
            "dependencies",
            "everyNode",
            "preferences",
            "priority",
            "revocable",
            "autoscale");

    /** The parts of {@code autoscale} without a default. */
    private static final Set<String> METRICS =
            Set.of("cpu", "mem", "requestsPerInstance", "kafka", "prometheus", "schedule");

    /** Maps, in which a missing name is removed. */
    private static final Set<String> MAPS = Set.of("env", "labels", "secrets");

    /** Zero stands for any port. */
    private static final Set<String> PORTS = Set.of("port", "servicePort", "hostPort");

    private DefinitionDiff() {}

    /** Between two versions from the scheduler. */
    static List<String> between(Json before, Json after) {
        if (new App(after).isPod()) {
            return PodDiff.of(before, after, DefinitionDiff::between);
        }
        List<String> lines = new ArrayList<>();
        for (String field : names(before, after)) {
            compare(field, before.get(field), after.get(field), lines);
        }
        FileDiff.between(before, after).summary().ifPresent(lines::add);
        return lines;
    }

    /** From a version of the scheduler, with all defaults, to a definition of the user. */
    static List<String> to(Json before, Json definition) {
        if (new App(definition).isPod()) {
            return PodDiff.of(before, definition, DefinitionDiff::to);
        }
        List<String> lines = new ArrayList<>();
        Json complete = withFetch(definition);
        for (String field : names(before, complete)) {
            BigDecimal defaultValue = DEFAULTS.get(field);
            Json given = complete.get(field).equals(Json.NULL)
                    ? Json.MISSING
                    : complete.get(field); // Marathon treats null like a missing field
            Json desired = given.isMissing() && defaultValue != null ? Json.of(defaultValue) : given;
            boolean counts = !desired.isMissing()
                    || ABSENT.contains(field)
                    || PodDiff.ABSENT.contains(field)
                    || (field.equals("networks") && returnsToHostNetwork(before, definition));
            if (field.equals("instances") && isOnlyTheStartValue(before, definition)) {
                continue;
            }
            boolean fewerMetrics = field.equals("autoscale")
                    && METRICS.stream()
                            .anyMatch(name -> isEmpty(desired.get(name)) && !isEmpty(before.at(field, name)));
            if (counts && (MAPS.contains(field) || fewerMetrics || !covers(before.get(field), desired))) {
                compare(field, before.get(field), desired, lines);
            }
        }
        FileDiff.between(before, definition).summary().ifPresent(lines::add);
        return lines;
    }

    /** For a definition without networks. Marathon's earlier fields can name one too. */
    private static boolean returnsToHostNetwork(Json before, Json definition) {
        return definition.at("container", "docker", "network").isMissing()
                && definition.get("ipAddress").isMissing()
                && before.get("networks").items().stream()
                        .anyMatch(one -> !one.get("mode").text("").equals("host"));
    }

    /** An autoscaled app keeps its number of instances, unless it was stopped. */
    private static boolean isOnlyTheStartValue(Json before, Json definition) {
        return !isEmpty(definition.get("autoscale"))
                && (before.get("instances").number(0) > 0
                        || before.at("autoscale", "min").number(1) == 0);
    }

    /** The scheduler shows {@code uris} of older definitions as {@code fetch}. */
    private static Json withFetch(Json definition) {
        List<String> uris = definition.get("uris").texts();
        return uris.isEmpty()
                ? definition
                : definition.with(
                        "fetch",
                        Json.array(uris.stream()
                                .map(uri -> Json.object().with("uri", uri))
                                .toList()));
    }

    private static Set<String> names(Json one, Json other) {
        Set<String> names = new TreeSet<>(one.fields().keySet());
        names.addAll(other.fields().keySet());
        names.removeAll(IGNORED);
        return names;
    }

    private static void compare(String field, Json before, Json after, List<String> lines) {
        if (same(before, after) || (isEmpty(before) && isEmpty(after))) {
            return;
        }
        if (MAPS.contains(field)) {
            String names = changedNames(before, after);
            if (!names.isEmpty()) {
                lines.add(field + " " + names);
            }
        } else if (field.equals("container")) {
            String was = before.at("docker", "image").text("");
            String is = after.at("docker", "image").text("");
            lines.add(was.equals(is) ? "container changed" : "image " + change(Json.of(was), Json.of(is)));
        } else if (before.isObject() || after.isObject() || isStructured(before) || isStructured(after)) {
            lines.add(field + (isEmpty(before) ? " added" : isEmpty(after) ? " removed" : " changed"));
        } else {
            lines.add(field + " " + change(before, after));
        }
    }

    private static boolean isStructured(Json value) {
        return value.items().stream().anyMatch(item -> item.isObject() || item.isArray());
    }

    private static String change(Json before, Json after) {
        return shown(before) + " -> " + shown(after);
    }

    private static String shown(Json value) {
        if (isEmpty(value)) {
            return "none";
        }
        String text = value.text(value.toString());
        return text.length() <= VALUE_MAX ? text : text.substring(0, VALUE_MAX - 3) + "...";
    }

    private static String changedNames(Json before, Json after) {
        List<String> names = new ArrayList<>();
        Set<String> all = new TreeSet<>(before.fields().keySet());
        all.addAll(after.fields().keySet());
        all.removeAll(ReleaseLabels.ALL);
        for (String name : all) {
            if (before.get(name).isMissing()) {
                names.add("+" + name);
            } else if (after.get(name).isMissing()) {
                names.add("-" + name);
            } else if (!same(before.get(name), after.get(name))) {
                names.add("~" + name);
            }
        }
        return String.join(" ", names);
    }

    private static boolean isEmpty(Json value) {
        return value.isMissing()
                || value.equals(Json.NULL)
                || value.text("x").isEmpty()
                || (value.isObject() && value.fields().isEmpty())
                || (value.isArray() && value.items().isEmpty());
    }

    private static boolean same(Json one, Json other) {
        return covers(one, other) && covers(other, one);
    }

    /** Whether {@code full} contains everything in {@code written}. */
    private static boolean covers(Json full, Json definition) {
        if (definition.number().isPresent() && full.number().isPresent()) {
            return definition.number().get().compareTo(full.number().get()) == 0;
        }
        if (definition.isObject() && full.isObject()) {
            return definition.fields().entrySet().stream()
                    .allMatch(field ->
                            (PORTS.contains(field.getKey()) && field.getValue().number(-1) == 0)
                                    || covers(full.get(field.getKey()), field.getValue()));
        }
        List<Json> all = full.items();
        List<Json> desired = definition.items();
        if (!definition.isArray() || !full.isArray() || all.size() != desired.size()) {
            return definition.equals(full);
        }
        return IntStream.range(0, all.size()).allMatch(i -> covers(all.get(i), desired.get(i)));
    }
}
