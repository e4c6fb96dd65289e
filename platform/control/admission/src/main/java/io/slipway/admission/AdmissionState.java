package io.slipway.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.replication.Core;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * All join tokens, the agents that were admitted with one, and the agents whose certificates were revoked. Used on the
 * loop, except {@link #refusal}.
 */
final class AdmissionState implements Core<AdmissionRecord> {
    private static final int VERSION = 1;

    private final TreeMap<String, JoinToken> tokens = new TreeMap<>();

    /** Admitted agents by name, with the fingerprint of the latest key. */
    private final TreeMap<String, String> admitted = new TreeMap<>();

    /** Agents whose certificates were revoked. */
    private final TreeMap<String, RevokedAgent> revoked = new TreeMap<>();

    /** The revoked agents with the key that each was admitted with since; empty if it was not. For all threads. */
    private volatile Map<String, String> validKeys = Map.of();

    private Instant latest = Instant.EPOCH;

    Collection<JoinToken> tokens() {
        return List.copyOf(tokens.values());
    }

    Optional<JoinToken> token(String id) {
        return Optional.ofNullable(tokens.get(id));
    }

    /** The fingerprint of the latest key with which an agent was admitted. */
    Optional<String> admittedKey(String name) {
        return Optional.ofNullable(admitted.get(name));
    }

    Collection<RevokedAgent> revoked() {
        return List.copyOf(revoked.values());
    }

    /** Whether certificates of an agent with this name were ever revoked. */
    boolean wasRevoked(String name) {
        return revoked.containsKey(name);
    }

    /** Whether certificates for that key were revoked. */
    boolean isRevoked(String name, String key) {
        RevokedAgent agent = revoked.get(name);
        return agent != null && agent.key().equals(key);
    }

    /**
     * Why an agent's certificate is refused; empty if it is valid. Thread-safe.
     *
     * @param key returns the fingerprint of the certificate's key
     */
    Optional<String> refusal(String name, Supplier<String> key) {
        String valid = validKeys.get(name);
        return valid == null || (!valid.isEmpty() && valid.equals(key.get()))
                ? Optional.empty()
                : Optional.of(
                        "the certificate of agent '" + name + "' was revoked when the agent was removed; to let it"
                                + " join again, give it a new join token, created with --name " + name);
    }

    private void publish() {
        Map<String, String> keys = new HashMap<>();
        revoked.keySet().forEach(name -> keys.put(name, admitted.getOrDefault(name, "")));
        validKeys = Map.copyOf(keys);
    }

    /** The time of the log, which never goes back, even if the clock of a new leader is behind. */
    Instant time(Instant now) {
        return now.isAfter(latest) ? now : latest;
    }

    @Override
    public void apply(AdmissionRecord record) {
        latest = time(record.at());
        if (record instanceof AdmissionRecord.Made made) {
            tokens.put(made.token().id(), made.token());
        } else if (record instanceof AdmissionRecord.Used used) {
            admitted.put(used.name(), used.key());
            if (revoked.containsKey(used.name())) {
                publish();
            }
            JoinToken.Use use = new JoinToken.Use(used.name(), used.key(), used.at());
            tokens.computeIfPresent(used.id(), (id, token) -> token.usedBy(use));
        } else if (record instanceof AdmissionRecord.Removed removed) {
            tokens.remove(removed.id());
        } else if (record instanceof AdmissionRecord.Revoked agent) {
            String key = admitted.remove(agent.name());
            RevokedAgent before = revoked.get(agent.name());
            String last = key != null ? key : before != null ? before.key() : "";
            revoked.put(agent.name(), new RevokedAgent(agent.name(), last, agent.at()));
            publish();
        } else {
            throw new IllegalStateException("a record of an unknown type: " + record);
        }
    }

    @Override
    public byte[] encode(AdmissionRecord record) {
        ObjectNode json = Json.object().put("version", VERSION);
        if (record instanceof AdmissionRecord.Made made) {
            json.put("type", "token-made").set("token", write(made.token()));
        } else if (record instanceof AdmissionRecord.Used used) {
            json.put("type", "token-used")
                    .put("id", used.id())
                    .put("name", used.name())
                    .put("key", used.key())
                    .put("at", used.at().toEpochMilli());
        } else if (record instanceof AdmissionRecord.Revoked agent) {
            json.put("type", "agent-revoked")
                    .put("name", agent.name())
                    .put("at", agent.at().toEpochMilli());
        } else {
            AdmissionRecord.Removed removed = (AdmissionRecord.Removed) record;
            json.put("type", "token-removed")
                    .put("id", removed.id())
                    .put("at", removed.at().toEpochMilli());
        }
        return Json.bytes(json);
    }

    @Override
    public AdmissionRecord decode(byte[] bytes) {
        JsonNode json = read(bytes);
        String id = json.path("id").asText();
        Instant at = instant(json.path("at"));
        String type = json.path("type").asText();
        return switch (type) {
            case "token-made" -> new AdmissionRecord.Made(readToken(json.path("token")));
            case "token-used" ->
                new AdmissionRecord.Used(
                        id, json.path("name").asText(), json.path("key").asText(), at);
            case "token-removed" -> new AdmissionRecord.Removed(id, at);
            case "agent-revoked" ->
                new AdmissionRecord.Revoked(json.path("name").asText(), at);
            default ->
                throw new IllegalStateException("the log has a record about join tokens of type '" + type
                        + "'; it was written by a later version, start that one");
        };
    }

    @Override
    public byte[] snapshot() {
        ObjectNode json = Json.object().put("version", VERSION).put("latest", latest.toEpochMilli());
        ArrayNode all = json.putArray("tokens");
        tokens.values().forEach(token -> all.add(write(token)));
        ObjectNode names = json.putObject("admitted");
        admitted.forEach(names::put);
        ArrayNode agents = json.putArray("revoked");
        revoked.values()
                .forEach(agent -> agents.addObject()
                        .put("name", agent.name())
                        .put("key", agent.key())
                        .put("at", agent.at().toEpochMilli()));
        return Json.bytes(json);
    }

    @Override
    public void restore(byte[] snapshot) {
        tokens.clear();
        admitted.clear();
        revoked.clear();
        JsonNode json = snapshot.length == 0 ? Json.object() : read(snapshot);
        latest = instant(json.path("latest"));
        json.path("tokens").forEach(one -> {
            JoinToken token = readToken(one);
            tokens.put(token.id(), token);
        });
        json.path("admitted")
                .properties()
                .forEach(one -> admitted.put(one.getKey(), one.getValue().asText()));
        json.path("revoked").forEach(one -> {
            String name = one.path("name").asText();
            revoked.put(name, new RevokedAgent(name, one.path("key").asText(), instant(one.path("at"))));
        });
        publish();
    }

    private static ObjectNode write(JoinToken token) {
        ObjectNode json = Json.object()
                .put("id", token.id())
                .put("digest", token.digest())
                .put("made", token.made().toEpochMilli())
                .put("expires", token.expires().toEpochMilli());
        token.name().ifPresent(name -> json.put("name", name));
        token.use()
                .ifPresent(use -> json.putObject("use")
                        .put("name", use.name())
                        .put("key", use.key())
                        .put("at", use.at().toEpochMilli()));
        return json;
    }

    private static JoinToken readToken(JsonNode json) {
        JsonNode use = json.path("use");
        return new JoinToken(
                json.path("id").asText(),
                json.path("digest").asText(),
                json.has("name") ? Optional.of(json.path("name").asText()) : Optional.empty(),
                instant(json.path("made")),
                instant(json.path("expires")),
                use.isObject()
                        ? Optional.of(new JoinToken.Use(
                                use.path("name").asText(), use.path("key").asText(), instant(use.path("at"))))
                        : Optional.empty());
    }

    private static Instant instant(JsonNode millis) {
        return Instant.ofEpochMilli(millis.asLong(0));
    }

    private static JsonNode read(byte[] bytes) {
        try {
            return Json.parse(bytes);
        } catch (JsonException e) {
            throw new IllegalStateException("the log has a record about join tokens that is not JSON", e);
        }
    }
}
