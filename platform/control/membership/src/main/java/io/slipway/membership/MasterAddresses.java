package io.slipway.membership;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.replication.Core;
import java.net.URI;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The latest leader, the front doors of all masters that have been leaders, and when one last sent a backup. Can be
 * read from any thread.
 */
final class MasterAddresses implements Core<LeaderRecord> {
    private static final int VERSION = 1;

    private volatile State state = new State(new TreeMap<>(), null, Optional.empty());

    private record State(
            TreeMap<String, URI> urls, @Nullable LeaderRecord latest, Optional<Instant> backup) {}

    /** When a leader last sent a backup. */
    Optional<Instant> backup() {
        return state.backup;
    }

    /** The latest leader. */
    Optional<LeaderRecord> latest() {
        return Optional.ofNullable(state.latest);
    }

    /** The front door of a master that has been the leader. */
    Optional<URI> url(String id) {
        return Optional.ofNullable(state.urls.get(id));
    }

    @Override
    public void apply(LeaderRecord leader) {
        TreeMap<String, URI> urls = new TreeMap<>(state.urls);
        urls.put(leader.id(), leader.url());
        state = new State(urls, leader, leader.backup().or(this::backup));
    }

    @Override
    public byte[] encode(LeaderRecord leader) {
        ObjectNode json = object().put("type", "leads")
                .put("master", leader.id())
                .put("door", leader.url().toString());
        leader.backup().ifPresent(time -> json.put("backup", time.toString()));
        return Json.bytes(json);
    }

    @Override
    public LeaderRecord decode(byte[] bytes) {
        JsonNode json = read(bytes);
        if (!json.path("type").asText().equals("leads")) {
            throw new IllegalStateException("the log has a record about the masters of type '"
                    + json.path("type").asText()
                    + "', expected 'leads'; it was written by a later version, start that one");
        }
        return new LeaderRecord(
                json.path("master").asText(), URI.create(json.path("door").asText()), backupIn(json));
    }

    @Override
    public byte[] snapshot() {
        ObjectNode json = object();
        latest().ifPresent(leader -> json.put("leader", leader.id()));
        backup().ifPresent(time -> json.put("backup", time.toString()));
        ObjectNode all = json.putObject("doors");
        state.urls.forEach((id, url) -> all.put(id, url.toString()));
        return Json.bytes(json);
    }

    @Override
    public void restore(byte[] snapshot) {
        TreeMap<String, URI> urls = new TreeMap<>();
        JsonNode json = snapshot.length == 0 ? object() : read(snapshot);
        json.path("doors")
                .properties()
                .forEach(door ->
                        urls.put(door.getKey(), URI.create(door.getValue().asText())));
        String leader = json.path("leader").asText();
        URI url = urls.get(leader);
        state = new State(urls, url == null ? null : new LeaderRecord(leader, url), backupIn(json));
    }

    private static Optional<Instant> backupIn(JsonNode json) {
        return Optional.ofNullable(json.path("backup").textValue()).map(Instant::parse);
    }

    private static ObjectNode object() {
        return Json.object().put("version", VERSION);
    }

    private static JsonNode read(byte[] bytes) {
        try {
            return Json.parse(bytes);
        } catch (JsonException e) {
            throw new IllegalStateException("the log has a record about the masters that is not JSON", e);
        }
    }
}
