package io.slipway.autoscale.journal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.autoscale.rule.History;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.Core;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The durable state of all autoscaled apps. A record is the whole state of one app. */
public final class AutoscaleCore implements Core<AppRecord> {
    private static final int VERSION = 1;

    private final Map<PathId, AppRecord> apps = new TreeMap<>();

    /** The apps that have a record. */
    public Set<PathId> apps() {
        return Set.copyOf(apps.keySet());
    }

    /** The record of an app; an empty one if it has none. */
    public AppRecord of(PathId app) {
        return apps.getOrDefault(app, AppRecord.none(app));
    }

    @Override
    public void apply(AppRecord record) {
        if (record.equals(AppRecord.none(record.app()))) {
            apps.remove(record.app());
        } else {
            apps.put(record.app(), record);
        }
    }

    @Override
    public byte[] encode(AppRecord record) {
        return Json.bytes(frame("app").set("app", write(record)));
    }

    @Override
    public AppRecord decode(byte[] bytes) {
        return read(unframe(bytes, "app").get("app"));
    }

    @Override
    public byte[] snapshot() {
        return frozen().get();
    }

    @Override
    public Supplier<byte[]> frozen() {
        List<AppRecord> all = List.copyOf(apps.values());
        return () -> Json.bytes(frame("apps").set("apps", Json.array(all, AutoscaleCore::write)));
    }

    @Override
    public void restore(byte[] snapshot) {
        apps.clear();
        if (snapshot.length > 0) {
            unframe(snapshot, "apps").list("apps", AutoscaleCore::read).forEach(this::apply);
        }
    }

    private static ObjectNode frame(String type) {
        return Json.object().put("type", type).put("v", VERSION);
    }

    private static JsonPart unframe(byte[] bytes, String type) {
        JsonNode json = Json.parse(bytes);
        if (!json.path("type").asText().equals(type) || json.path("v").asInt() > VERSION) {
            throw new IllegalArgumentException(
                    "a record of the autoscaler has type '" + json.path("type").asText() + "' and version "
                            + json.path("v") + "; this version of the software reads '" + type + "' up to " + VERSION
                            + ". A newer version wrote it: use that one.");
        }
        return JsonPart.root(json);
    }

    private static ObjectNode write(AppRecord record) {
        History history = record.history();
        ObjectNode json = Json.object()
                .put("id", record.app().toString())
                .put("instances", history.instances())
                .put("deployment", record.deployment());
        json.set(
                "proposals",
                Json.array(
                        history.proposals(),
                        one -> Json.object()
                                .put("since", one.since().toString())
                                .put("instances", one.instances())));
        json.set("changes", Json.array(history.changes(), AutoscaleCore::write));
        record.intent()
                .ifPresent(intent -> json.set(
                        "intent",
                        write(intent.change())
                                .put("configured", intent.configured().toString())
                                .put("alone", intent.alone())));
        return json;
    }

    private static ObjectNode write(History.Change change) {
        return Json.object()
                .put("at", change.at().toString())
                .put("from", change.from())
                .put("to", change.to())
                .put("reason", change.reason());
    }

    private static AppRecord read(JsonPart json) {
        return new AppRecord(
                PathId.absolute(json.get("id").text()),
                new History(
                        json.get("instances").wholeInt(),
                        json.list(
                                "proposals",
                                one -> new History.Proposal(
                                        one.get("since").isoTime(),
                                        one.get("instances").wholeInt())),
                        json.list("changes", AutoscaleCore::change)),
                Optional.ofNullable(json.find("intent"))
                        .map(one -> new AppRecord.Intent(
                                change(one),
                                one.get("configured").isoTime(),
                                one.get("alone").bool())),
                json.get("deployment").text());
    }

    private static History.Change change(JsonPart json) {
        return new History.Change(
                json.get("at").isoTime(),
                json.get("from").wholeInt(),
                json.get("to").wholeInt(),
                json.get("reason").text());
    }
}
