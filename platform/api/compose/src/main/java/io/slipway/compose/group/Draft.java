package io.slipway.compose.group;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonValues;
import io.slipway.yaml.Place;
import io.slipway.yaml.Yaml;
import io.slipway.yaml.YamlJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The definition of one app or job while it is put together. It remembers the line that each part comes from. */
final class Draft {
    private final Map<String, Place> places = new HashMap<>();
    private final List<WantedVolume> wanted = new ArrayList<>();
    private final List<UnpublishedPort> unpublished = new ArrayList<>();
    private Json json = Json.object();

    Draft(Service service) {
        places.put("", service.yaml().place());
        set("id", service.id(), service.yaml());
    }

    /** @param path names with slashes between them */
    void set(String path, Json value, Yaml from) {
        json = with(json, List.of(path.split("/")), value);
        places.put("/" + path, from.place());
    }

    void set(String path, String value, Yaml from) {
        set(path, Json.of(value), from);
    }

    /** Sets an entry of a mapping, whose name may have any characters. */
    void put(String field, String name, Json value, Yaml from) {
        json = with(json, List.of(field, name), value);
        places.put("/" + field + "/" + name, from.place());
    }

    void label(String name, String value, Yaml from) {
        put("labels", name, Json.of(value), from);
    }

    /** Appends to a list. */
    void add(String path, Json item, Yaml from) {
        List<Json> items = new ArrayList<>(get(path).items());
        places.put("/" + path + "(" + items.size() + ")", from.place());
        items.add(item);
        set(path, Json.array(items), from);
    }

    /** Adds an option of {@code docker run}. */
    void parameter(String key, String value, Yaml from) {
        add("container/docker/parameters", Json.object().with("key", key).with("value", value), from);
    }

    /** For what two versions cannot have at once. */
    void stopBeforeStart(Yaml from) {
        set("upgradeStrategy", Json.object().with("minimumHealthCapacity", 0).with("maximumOverCapacity", 0), from);
    }

    /** Puts the fields of an app over it: mappings are merged, and all else is replaced. */
    void overlay(Yaml fields) {
        if (!fields.fields().isEmpty()) {
            json = merged(json, JsonValues.of(YamlJson.value(fields, YamlJson.WORKLOAD_TEXTS)));
            fields.fields().forEach((name, value) -> places.put("/" + name, value.place()));
        }
    }

    void replace(Json whole) {
        json = whole;
    }

    void want(WantedVolume volume) {
        wanted.add(volume);
    }

    List<WantedVolume> wanted() {
        return wanted;
    }

    void open(UnpublishedPort port) {
        unpublished.add(port);
    }

    List<UnpublishedPort> unpublished() {
        return unpublished;
    }

    Json get(String path) {
        return json.at(path.split("/"));
    }

    Json json() {
        return json;
    }

    /** By paths such as {@code /container/volumes(0)}. */
    Map<String, Place> places() {
        return places;
    }

    private static Json merged(Json base, Json over) {
        if (!base.isObject() || !over.isObject()) {
            return over;
        }
        Map<String, Json> fields = new LinkedHashMap<>(base.fields());
        over.fields().forEach((name, value) -> fields.merge(name, value, Draft::merged));
        return Json.object(fields);
    }

    private static Json with(Json parent, List<String> path, Json value) {
        return path.isEmpty()
                ? value
                : (parent.isObject() ? parent : Json.object())
                        .with(path.get(0), with(parent.get(path.get(0)), path.subList(1, path.size()), value));
    }
}
