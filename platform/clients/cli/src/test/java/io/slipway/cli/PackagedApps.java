package io.slipway.cli;

import io.slipway.client.json.Json;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** A scheduler and a package manager, as far as demos use them: apps with labels that are created and removed. */
final class PackagedApps {
    /** The changes, in order. */
    final List<String> done = new ArrayList<>();

    private final Map<String, Json> apps = new TreeMap<>();
    private final Map<String, Function<Json, Json>> views = new TreeMap<>();

    /** Sets the responses of a front door for all apps, and for the apps with these ids. */
    PackagedApps(FakeDoor door, List<String> ids) {
        door.on("POST /package/list", http -> HttpResponse.json(200, installed()))
                .on("POST /package/render", http -> render(Json.parse(http.text())))
                .on("POST /package/uninstall", http -> uninstall(Json.parse(http.text())))
                .on("GET /v2/apps", this::list)
                .on("POST /v2/apps", http -> create(Json.parse(http.text())))
                .on("POST /v2/groups", http -> createGroup(Json.parse(http.text())));
        for (String id : ids) {
            door.on("GET /v2/apps" + id, http -> one(id)).on("DELETE /v2/apps" + id, http -> remove(id, http));
        }
    }

    /** Sets the app's definition with tasks and counts. */
    void show(String id, Function<Json, Json> view) {
        views.put(id, view);
    }

    /** Adds an app that exists from the start. */
    void put(String id, String name, Map<String, String> labels) {
        Json all = Json.object().with("DCOS_PACKAGE_NAME", name);
        for (Map.Entry<String, String> label : labels.entrySet()) {
            all = all.with(label.getKey(), label.getValue());
        }
        apps.put(id, Json.object().with("id", id).with("labels", all));
    }

    boolean has(String id) {
        return apps.containsKey(id);
    }

    Json labels(String id) {
        return apps.getOrDefault(id, Json.MISSING).get("labels");
    }

    private Json shown(String id) {
        return views.getOrDefault(id, app -> app).apply(apps.getOrDefault(id, Json.MISSING));
    }

    private HttpResponse one(String id) {
        return has(id)
                ? HttpResponse.json(200, Json.object().with("app", shown(id)).toString())
                : HttpResponse.json(404, "{\"message\":\"App '" + id + "' does not exist\"}");
    }

    private HttpResponse list(HttpRequest request) {
        String[] wanted = request.query().first("label").orElse("").split("==");
        List<Json> found = apps.keySet().stream()
                .filter(id -> wanted[0].isEmpty()
                        || labels(id).get(wanted[0]).text("").equals(wanted.length > 1 ? wanted[1] : ""))
                .map(this::shown)
                .toList();
        return HttpResponse.json(
                200, Json.object().with("apps", Json.array(found)).toString());
    }

    private HttpResponse create(Json app) {
        String id = app.get("id").text("");
        id = id.startsWith("/") ? id : "/" + id;
        apps.put(id, app.with("id", id));
        done.add("create " + id);
        return HttpResponse.json(201, app.toString());
    }

    private HttpResponse createGroup(Json group) {
        group.get("apps").items().forEach(app -> {
            String id = group.get("id").text("") + "/" + app.get("id").text("");
            apps.put(id, app.with("id", id));
        });
        done.add("create " + group.get("id").text(""));
        return HttpResponse.json(201, "{\"version\":\"v\",\"deploymentId\":\"d\"}");
    }

    private HttpResponse remove(String id, HttpRequest request) {
        apps.remove(id);
        done.add("remove " + id + (request.query().first("wipe").isPresent() ? " with data" : ""));
        return HttpResponse.json(200, "{\"deploymentId\":\"d\",\"version\":\"v\"}");
    }

    /** The package timeseries is a group of two apps, every other package is one app with the package's name. */
    private static HttpResponse render(Json order) {
        String name = order.get("packageName").text("");
        Json labels = Json.object().with("DCOS_PACKAGE_NAME", name);
        Json app = Json.object().with("id", name).with("instances", 1).with("labels", labels);
        if (name.equals("timeseries")) {
            Json member = app.with("labels", labels.with("SLIPWAY_PACKAGE_GROUP", "/timeseries"));
            app = Json.object()
                    .with("id", "/timeseries")
                    .with("apps", Json.array(List.of(member.with("id", "sink"), member.with("id", "query"))));
        }
        return HttpResponse.json(200, Json.object().with("marathonJson", app).toString());
    }

    private HttpResponse uninstall(Json order) {
        String id = order.get("appId").text("");
        apps.keySet().removeIf(app -> app.equals(id) || app.startsWith(id + "/"));
        done.add("uninstall " + id + (order.get("wipe").flag(false) ? " with data" : ""));
        return HttpResponse.json(200, "{\"results\":[]}");
    }

    private String installed() {
        Map<String, Json> packages = new TreeMap<>();
        apps.forEach((id, app) -> {
            String name = app.at("labels", "DCOS_PACKAGE_NAME").text("");
            if (!name.isEmpty()) {
                String appId = app.at("labels", "SLIPWAY_PACKAGE_GROUP").text(id);
                packages.put(
                        appId,
                        Json.object()
                                .with("appId", appId)
                                .with(
                                        "packageInformation",
                                        Json.object()
                                                .with(
                                                        "packageDefinition",
                                                        Json.object().with("name", name))));
            }
        });
        return Json.object()
                .with("packages", Json.array(List.copyOf(packages.values())))
                .toString();
    }
}
