package io.slipway.packages.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppJson;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.GroupScope;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.packages.render.Rendering;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** What an update does to the apps of an installed package. Pure. */
public final class AppChanges {
    /** The scheduler sets them, or they only repeat the options and the version. */
    private static final Pattern UNSHOWN =
            Pattern.compile("id|instances|version|versionInfo.*|labels\\.DCOS_PACKAGE_.*");

    private static final Pattern PRIVATE = Pattern.compile("(?i).*(password|secret|token|key|jaas|credential|url).*");
    private static final String AUTOSCALE = "autoscale";
    private static final int VALUE_SHOWN = 60;

    private final Map<String, JsonNode> running = new TreeMap<>();
    private final Map<String, ObjectNode> before;
    private final Map<String, ObjectNode> after;

    /**
     * @param before as rendered with the definition and the options so far
     * @param after as rendered for the update
     */
    public AppChanges(Installed installed, ObjectNode before, ObjectNode after) {
        installed.apps().forEach(app -> running.put(app.path("id").asText(), app));
        this.before = apps(installed.id(), before);
        this.after = apps(Rendering.id(after), after);
    }

    static Map<String, ObjectNode> apps(String id, ObjectNode rendered) {
        if (!Rendering.isGroup(rendered)) {
            return Map.of(id, rendered);
        }
        Map<String, ObjectNode> apps = new TreeMap<>();
        for (String members : List.of("apps", "groups")) {
            for (JsonNode member : rendered.path(members)) {
                String own = member.path("id").asText();
                if (member instanceof ObjectNode object) {
                    apps.putAll(apps(own.startsWith("/") ? own : id + "/" + own, object));
                }
            }
        }
        return Collections.unmodifiableMap(apps);
    }

    /**
     * Writes a stop, a scaling or an autoscaling by hand into the update, unless new options give the app
     * another number. Nodes with data also stay if the options ask for more than before, but fewer than it has.
     */
    public void keepInstances(boolean optionsChanged) {
        after.forEach((id, app) -> {
            JsonNode now = running.get(id);
            JsonNode earlier = before.get(id);
            if (now == null || earlier == null) {
                return;
            }
            boolean told = optionsChanged && instances(app) != instances(earlier);
            boolean counted = !app.path("everyNode").asBoolean() && !app.has(AUTOSCALE);
            if (!told && counted && now.path(AUTOSCALE).isObject() && !earlier.has(AUTOSCALE)) {
                app.set(AUTOSCALE, now.path(AUTOSCALE));
                app.remove("instances"); // it would only be the number to start with
            } else if (!told && instances(now) != instances(earlier) && (counted || instances(now) == 0)) {
                app.put("instances", instances(now));
            } else if (instances(app) > instances(earlier)
                    && app.at("/container/volumes").findValue("persistent") != null) {
                app.put("instances", Math.max(instances(app), instances(now)));
            }
        });
    }

    /** Writes the id of the installation into the update. */
    public void keepInstallation() {
        after.forEach((id, app) -> Installations.keep(running.getOrDefault(id, app), app));
    }

    private static int instances(JsonNode app) {
        return app.path("instances").asInt(1);
    }

    /** A line for each change, also for undoing one by hand, and for each stop or scaling that stays. */
    public List<String> inWords() {
        List<String> lines = new ArrayList<>();
        running.keySet().stream().filter(id -> !after.containsKey(id)).forEach(id -> lines.add(id + " is removed"));
        after.forEach((id, app) -> {
            JsonNode now = running.get(id);
            if (now == null) {
                lines.add(id + " is created");
                return;
            }
            if (app.has(AUTOSCALE)) {
                lines.add(id + " is autoscaled");
            } else if (instances(now) != instances(app)) {
                lines.add(id + ": instances " + instances(now) + " -> " + instances(app));
            } else if (instances(now) != instances(before.getOrDefault(id, app))) {
                lines.add(id + (instances(now) == 0 ? " stays stopped" : " stays scaled to " + instances(now)));
            }
            List<String> fields = new ArrayList<>();
            differences("", complete(id, now), complete(id, app), (path, one, other) -> {
                boolean assigned = path.equals("role")
                        ? !app.has(path)
                        : (path.matches(".*]\\.(port|servicePort)") && other.asInt() == 0);
                if (!assigned && !UNSHOWN.matcher(path).matches()) {
                    fields.add(one.isNumber() && other.isNumber() ? path + " " + one + " -> " + other : path);
                }
            });
            if (!fields.isEmpty()) {
                lines.add(id + ": changes " + String.join(", ", fields));
            }
        });
        return lines;
    }

    /** With the scheduler's defaults. What is not valid is left for it to refuse. */
    private static JsonNode complete(String id, JsonNode app) {
        return parsed(id, app).<JsonNode>map(AppJson::write).orElse(app);
    }

    /** Empty if it is not valid. */
    static Optional<AppDefinition> parsed(String id, JsonNode app) {
        try {
            PathId path = PathId.absolute(id);
            AppUpdate whole = new AppRequests().app(app, path, AppRequests.Kind.WHOLE);
            return Optional.of(new GroupScope(path.parent(), null).apply(whole, null, false));
        } catch (ValidationFailure | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** A line for each option that differs. It leaves out values that are long or may be passwords. */
    public static List<String> ofOptions(JsonNode before, JsonNode after) {
        List<String> lines = new ArrayList<>();
        differences("", before, after, (path, one, other) -> {
            String values = words(one) + " -> " + words(other);
            boolean shown = values.length() <= 2 * VALUE_SHOWN
                    && !PRIVATE.matcher(path + values).matches();
            lines.add("option " + path + (shown ? ": " + values : " changes"));
        });
        return lines;
    }

    private static String words(JsonNode value) {
        return value.isMissingNode() ? "none" : value.toString();
    }

    private interface Found {
        void differs(String path, JsonNode one, JsonNode other);
    }

    private static void differences(String path, JsonNode one, JsonNode other, Found found) {
        if (one.isObject() && other.isObject()) {
            Set<String> names = new TreeSet<>();
            one.fieldNames().forEachRemaining(names::add);
            other.fieldNames().forEachRemaining(names::add);
            names.forEach(name ->
                    differences(path.isEmpty() ? name : path + "." + name, one.path(name), other.path(name), found));
        } else if (one.isArray()
                && other.isArray()
                && one.size() == other.size()
                && one.path(0).isObject()) {
            for (int i = 0; i < one.size(); i++) {
                differences(path + "[" + i + "]", one.path(i), other.path(i), found);
            }
        } else if ((one.isNumber() && other.isNumber()) ? one.asDouble() != other.asDouble() : !one.equals(other)) {
            found.differs(path, one, other);
        }
    }
}
