package io.slipway.definitions.file;

import io.slipway.client.App;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.translation.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What to run: complete definitions of apps. Apps that are not in the definition of a group are ignored, so a release
 * never deletes apps of others. Pure.
 *
 * @param id of the app or group
 * @param apps apps and pods with absolute ids, at least one
 * @param places the position of each app in the user's definition, such as {@code /groups(0)/apps(1)}
 */
public record Specification(String id, List<Json> apps, List<String> places) {
    /** The path of a field in a request with several apps. */
    private static final Pattern SEVERAL = Pattern.compile("/?(?:apps)?\\((\\d{1,6})\\)(.*)");

    private static final Set<String> GROUP_FIELDS = Set.of("id", "apps", "groups", "dependencies", "version", "pods");

    /** Copies the lists. */
    public Specification {
        apps = List.copyOf(apps);
        places = List.copyOf(places);
    }

    /** A single app. */
    public Specification(Json app) {
        this(app.get("id").text(""), List.of(app), List.of(""));
    }

    /** @throws DeployException (invalid) if it is not the definition of an app or a group of apps */
    public static Specification of(Json written) {
        Json definition = written.with(JobSpecification.FIELD, Json.MISSING);
        String given = definition.get("id").text("");
        if (given.isEmpty()) {
            throw DeployException.invalid(
                    "the definition has no 'id'; expected, for example, {\"id\": \"/shop/cart\", ...}.");
        }
        String id = Member.resolved("/", given);
        if (Stream.of("apps", "pods", "groups")
                .noneMatch(list -> definition.get(list).isArray())) {
            return new Specification(definition.with("id", id));
        }
        List<Json> apps = new ArrayList<>();
        List<String> places = new ArrayList<>();
        collect(new Place(id, ""), definition, List.of(), apps, places);
        if (apps.isEmpty()) {
            throw DeployException.invalid("the group " + id + " has no apps: there is nothing to release.");
        }
        return new Specification(id, apps, places);
    }

    /** A group: its id, and its position in the definition. */
    private record Place(String id, String path) {}

    private static void collect(Place place, Json group, List<String> inherited, List<Json> apps, List<String> places) {
        String id = place.id;
        TreeSet<String> unsupported = new TreeSet<>(group.fields().keySet());
        unsupported.removeAll(GROUP_FIELDS);
        if (!unsupported.isEmpty()) {
            throw DeployException.invalid("the group " + id + " has " + String.join(", ", unsupported)
                    + ", which a release cannot change; expected 'apps', 'pods', 'groups' and 'dependencies'.");
        }
        List<String> dependencies = new ArrayList<>(inherited);
        group.get("dependencies").texts().forEach(one -> dependencies.add(Member.resolved(id, one)));
        for (String list : List.of("apps", "pods")) {
            int index = 0;
            for (Json app : group.get(list).items()) {
                String appId = Member.resolved(id, app.get("id").text(""));
                apps.add(depending(inGroup(id, app).with("id", appId), dependencies));
                places.add(place.path + "/" + list + "(" + index++ + ")");
            }
        }
        int index = 0;
        for (Json inner : group.get("groups").items()) {
            Place below =
                    new Place(Member.resolved(id, inner.get("id").text("")), place.path + "/groups(" + index++ + ")");
            collect(below, inner, dependencies, apps, places);
        }
    }

    /** Converts the path of a field in the request to its path in the user's definition. */
    public String written(String path) {
        if (path.startsWith("/jobs")) {
            return "/" + JobSpecification.FIELD + path.substring("/jobs".length());
        }
        Matcher several = SEVERAL.matcher(path);
        if (!several.matches()) {
            return apps.size() == 1
                    ? places.get(0) + (path.equals("/") && !places.get(0).isEmpty() ? "" : path)
                    : path;
        }
        int index = Integer.parseInt(several.group(1));
        return index < places.size() ? places.get(index) + several.group(2) : path;
    }

    /** The cluster gets a flat list, in which relative dependencies would begin at the root. */
    private static Json inGroup(String group, Json app) {
        List<Json> given = app.get("dependencies").items();
        return given.isEmpty()
                ? app
                : app.with(
                        "dependencies",
                        Json.array(given.stream()
                                .map(one -> one.text()
                                        .map(text -> Json.of(Member.resolved(group, text)))
                                        .orElse(one))
                                .toList()));
    }

    /** The command that shows the state of one of them. */
    public String statusCommand(String member) {
        boolean pod = apps.stream().map(App::new).anyMatch(app -> app.id().equals(member) && app.isPod());
        return (pod ? "slipway pod show " : "slipway app status ") + member;
    }

    /** The apps of a group inherit its dependencies. */
    private static Json depending(Json app, List<String> more) {
        if (more.isEmpty()) {
            return app;
        }
        TreeSet<String> all = new TreeSet<>(app.get("dependencies").texts());
        all.addAll(more);
        return app.with("dependencies", Json.texts(List.copyOf(all)));
    }

    /** The apps' ids. */
    public List<String> ids() {
        return apps.stream().map(app -> app.get("id").text("")).toList();
    }

    /** Adds labels to every app. */
    public Specification withLabels(Map<String, String> labels) {
        return withLabels(app -> labels);
    }

    /** Adds to each app the labels for its id. */
    public Specification withLabels(Function<String, Map<String, String>> labels) {
        return new Specification(
                id,
                apps.stream()
                        .map(app -> withLabels(app, labels.apply(app.get("id").text(""))))
                        .toList(),
                places);
    }

    private static Json withLabels(Json app, Map<String, String> labels) {
        Json all = app.get("labels").isObject() ? app.get("labels") : Json.object();
        for (Map.Entry<String, String> label : labels.entrySet()) {
            all = all.with(label.getKey(), label.getValue());
        }
        return labels.isEmpty() ? app : app.with("labels", all);
    }

    /** Keeps the current number of instances for definitions without one. */
    public Specification keepingInstances(Map<String, App> present) {
        return new Specification(
                id,
                apps.stream()
                        .map(app -> {
                            App now = present.get(app.get("id").text(""));
                            return now == null
                                            || (now.isPod() ? app.get("scaling") : app)
                                                    .get("instances")
                                                    .number()
                                                    .isPresent()
                                    ? app
                                    : withInstancesOf(now, app);
                        })
                        .toList(),
                places);
    }

    /** The definition with the number of instances that the app has now, also if only one of them is for every node. */
    private static Json withInstancesOf(App now, Json definition) {
        int running = Math.max(now.instances(), now.wanted());
        boolean pod = new App(definition).isPod();
        int count = (pod ? definition.get("scheduling") : definition)
                        .get("everyNode")
                        .flag(false)
                ? Math.min(1, running)
                : running;
        return pod
                ? definition.with("scaling", Json.object().with("kind", "fixed").with("instances", count))
                : definition.with("instances", count);
    }
}
