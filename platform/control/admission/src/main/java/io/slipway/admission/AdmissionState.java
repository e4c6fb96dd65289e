package io.slipway.admission;

import io.slipway.json.JsonCodec;
import io.slipway.json.JsonForms;
import io.slipway.json.StoredCodec;
import io.slipway.replication.Core;
import java.time.Duration;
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
    private static final StoredCodec CODEC = new StoredCodec(
                    new JsonCodec(JsonForms.EPOCH_MILLIS), "the join tokens", "version")
            .with("token-made", AdmissionRecord.Made.class)
            .with("token-used", AdmissionRecord.Used.class)
            .with("token-removed", AdmissionRecord.Removed.class)
            .with("agent-revoked", AdmissionRecord.Revoked.class)
            .with("", Snapshot.class);

    private record Snapshot(
            Instant latest,
            Collection<JoinToken> tokens,
            Map<String, String> admitted,
            Collection<RevokedAgent> revoked) {}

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

    /** The time of the log. It does not go back for a new leader whose clock is behind by up to a day. */
    Instant time(Instant now) {
        return now.isAfter(latest) || latest.isAfter(now.plus(Duration.ofDays(1))) ? now : latest;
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
        return CODEC.encode(record);
    }

    @Override
    public AdmissionRecord decode(byte[] bytes) {
        return CODEC.decode(bytes, AdmissionRecord.class);
    }

    @Override
    public byte[] snapshot() {
        return CODEC.encode(new Snapshot(latest, tokens(), admitted, revoked()));
    }

    @Override
    public void restore(byte[] snapshot) {
        tokens.clear();
        admitted.clear();
        revoked.clear();
        latest = Instant.EPOCH;
        if (snapshot.length > 0) {
            Snapshot stored = CODEC.decode(snapshot, Snapshot.class);
            latest = stored.latest();
            stored.tokens().forEach(token -> tokens.put(token.id(), token));
            admitted.putAll(stored.admitted());
            stored.revoked().forEach(agent -> revoked.put(agent.name(), agent));
        }
        publish();
    }
}
