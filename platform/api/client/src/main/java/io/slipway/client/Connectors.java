package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The connectors of a service of the package {@code kafka-connect}. Changes take effect later. Thread-safe. */
public final class Connectors {
    private final ApiClient api;
    private final String base;

    Connectors(ApiClient api, String service) {
        this.api = api;
        this.base = Paths.below("/service", service);
    }

    /** All, by name. */
    public List<Connector> list() {
        return api.get(base + "/slipway/connectors").items().stream()
                .map(Connector::new)
                .toList();
    }

    /** The settings of one, with references in place of secrets. */
    public Map<String, String> settings(String name) {
        Map<String, String> settings = new TreeMap<>();
        api.get(path(name) + "/config").fields().forEach((key, value) -> settings.put(key, value.text("")));
        return settings;
    }

    /** @throws ClientException with status 409 if it exists, or 400 if its plugin refuses the settings */
    public void create(String name, Map<String, String> settings) {
        api.send("POST", base + "/connectors", Json.object().with("name", name).with("config", json(name, settings)));
    }

    /** Replaces all its settings. */
    public void update(String name, Map<String, String> settings) {
        api.send("PUT", path(name) + "/config", json(name, settings));
    }

    /** Restarts it with all its tasks, which read their secrets again. */
    public void restart(String name) {
        api.send("POST", path(name) + "/restart?includeTasks=true", Json.object());
    }

    /** Lets it copy nothing until it is resumed. */
    public void pause(String name) {
        api.send("PUT", path(name) + "/pause", Json.object());
    }

    /** Ends its tasks until it is resumed. */
    public void stop(String name) {
        api.send("PUT", path(name) + "/stop", Json.object());
    }

    /** Lets a stopped connector forget how far it has come. */
    public void deleteOffsets(String name) {
        api.send("DELETE", path(name) + "/offsets", Json.MISSING);
    }

    /** Lets a paused or stopped one continue. */
    public void resume(String name) {
        api.send("PUT", path(name) + "/resume", Json.object());
    }

    /** Removes it. Its topics and offsets stay. */
    public void remove(String name) {
        api.send("DELETE", path(name), Json.MISSING);
    }

    /** The kinds of connectors that the workers have, each with {@code class}, {@code type} and {@code version}. */
    public List<Json> plugins() {
        return api.get(base + "/connector-plugins").items();
    }

    private String path(String name) {
        return base + "/connectors/" + Paths.segment(name);
    }

    private static Json json(String name, Map<String, String> settings) {
        Map<String, Json> fields = new TreeMap<>();
        settings.forEach((key, value) -> fields.put(key, Json.of(value)));
        return Json.object(fields).with("name", name);
    }
}
