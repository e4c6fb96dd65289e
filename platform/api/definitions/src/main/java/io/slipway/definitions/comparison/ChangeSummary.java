package io.slipway.definitions.comparison;

import io.slipway.client.App;
import io.slipway.client.ReleasePlan;
import io.slipway.client.json.Json;
import io.slipway.marathonapi.ReleaseLabels;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Sums up the {@link Difference}s between two versions of an app or pod, by top-level field. Values of environment
 * variables are never shown: they may be passwords, and many people can read a build log. Pure.
 */
public final class ChangeSummary {
    private static final int VALUE_MAX = 60;

    /** Shown elsewhere, or set by the scheduler. */
    private static final Set<String> IGNORED = Set.of("id", "version", "versionInfo", "ports", "uris", "files");

    /** Maps, in which a missing name is removed. */
    private static final Set<String> MAPS = Set.of("env", "labels", "secrets");

    private ChangeSummary() {}

    /** The line for what a release does to an app or pod. */
    public static String of(ReleasePlan.AppChange change) {
        if (change.action().equals("create")) {
            return change.id() + " is new";
        }
        List<String> parts = new ArrayList<>(between(change.before(), change.after()));
        parts.addAll(change.reasons());
        String otherwise = change.action().equals("none") ? "no changes" : "the definition has changed";
        return change.id() + ": " + (parts.isEmpty() ? otherwise : String.join("; ", parts));
    }

    /** Between two versions from the scheduler. */
    public static List<String> between(Json before, Json after) {
        return new App(after).isPod() ? ofPods(before, after) : ofApps(before, after);
    }

    /** The pod and each container become a definition with the fields of an app. */
    private static List<String> ofPods(Json before, Json after) {
        List<String> lines = new ArrayList<>(ofApps(pod(before), pod(after)));
        Map<String, Json> earlier = containers(before);
        containers(after).forEach((name, container) -> {
            Json was = earlier.remove(name);
            if (was == null) {
                lines.add("container " + name + " added");
            } else {
                ofApps(was, container).forEach(line -> lines.add(name + ": " + line));
            }
        });
        earlier.keySet().forEach(name -> lines.add("container " + name + " removed"));
        return lines;
    }

    private static List<String> ofApps(Json before, Json after) {
        List<String> lines = new ArrayList<>();
        for (String field : names(before, after)) {
            compare(field.equals("healthChecks") ? "health" : field, before.get(field), after.get(field), lines);
        }
        FileDiff.between(before, after).summary().ifPresent(lines::add);
        return lines;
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
        return Difference.between(one, other).isEmpty() && isEmpty(one) == isEmpty(other);
    }

    private static Json pod(Json pod) {
        return flat(pod, "scaling", "scheduling", "placement").with("containers", Json.MISSING);
    }

    private static Map<String, Json> containers(Json pod) {
        Map<String, Json> byName = new LinkedHashMap<>();
        for (Json container : pod.get("containers").items()) {
            Json image = container.get("image");
            Json command = container.at("exec", "command");
            byName.put(
                    container.get("name").text(""),
                    flat(container, "resources", "exec")
                            .with("command", Json.MISSING)
                            .with("cmd", command.get("shell"))
                            .with("args", command.get("argv"))
                            .with("image", Json.MISSING)
                            .with(
                                    "container",
                                    image.isObject()
                                            ? Json.object().with("docker", image.with("image", image.get("id")))
                                            : Json.MISSING));
        }
        return byName;
    }

    /** Moves the fields of nested objects to the top. */
    private static Json flat(Json object, String... nested) {
        Map<String, Json> fields = new LinkedHashMap<>(object.fields());
        for (String name : nested) {
            fields.putAll(Objects.requireNonNullElse(fields.remove(name), Json.MISSING)
                    .fields());
        }
        return Json.object(fields).with("environment", Json.MISSING).with("env", object.get("environment"));
    }
}
