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
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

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
            Collection<RevokedAgent> revoked,

            Optional<List<Machine>> machines) {}

    private final TreeMap<String, JoinToken> tokens = new TreeMap<>();

    /** Admitted agents by name, with the fingerprint of the latest key. */
    private final TreeMap<String, String> admitted = new TreeMap<>();

    /** Agents whose certificates were revoked. */
    private final TreeMap<String, RevokedAgent> revoked = new TreeMap<>();

    /** The revoked agents with the key that each was admitted with since; empty if it was not. For all threads. */
    private volatile Map<String, String> validKeys = Map.of();

    /** The admitted agents that used a reusable token, by name. For all threads. */
    private final Map<String, Machine> machines = new ConcurrentSkipListMap<>();

    private Instant latest = Instant.EPOCH;

    List<Machine> machines() {
        return List.copyOf(machines.values());
    }

    int machineCount() {
        return machines.size();
    }

    Optional<Machine> machine(String name) {
        return Optional.ofNullable(machines.get(name));
    }

    /** Whether an agent has this name in any spelling, or had it and was no {@link Machine}. */
    boolean isTaken(String name) {
        return Stream.concat(
                        admitted.keySet().stream(),
                        revoked.values().stream()
                                .filter(agent -> !agent.vacant())
                                .map(RevokedAgent::name))
                .anyMatch(name::equalsIgnoreCase);
    }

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
        switch (record) {
            case AdmissionRecord.Made made -> tokens.put(made.token().id(), made.token());
            case AdmissionRecord.Used used -> admit(used);
            case AdmissionRecord.Removed removed -> tokens.remove(removed.id());
            case AdmissionRecord.Revoked agent -> {
                String key = admitted.remove(agent.name());
                RevokedAgent before = revoked.get(agent.name());
                String last = key != null ? key : before != null ? before.key() : "";
                boolean vacant =
                        machines.remove(agent.name()) != null || (key == null && before != null && before.vacant());
                revoked.put(agent.name(), new RevokedAgent(agent.name(), last, agent.at(), vacant));
                publish();
            }
        }
    }

    private void admit(AdmissionRecord.Used used) {
        admitted.put(used.name(), used.key());
        Machine replaced = machines.remove(used.name());
        if (replaced != null && !replaced.key().equals(used.key())) {
            // Its certificate would otherwise stay valid, and without terms.
            revoked.put(used.name(), new RevokedAgent(used.name(), replaced.key(), used.at(), false));
        }
        if (revoked.containsKey(used.name())) {
            publish();
        }
        token(used.id()).ifPresent(token -> {
            tokens.put(token.id(), token.usedBy(new JoinToken.Use(used.name(), used.key(), used.at())));
            token.reuse()
                    .ifPresent(reuse -> machines.put(
                            used.name(), new Machine(used.name(), used.key(), token.id(), used.at(), reuse.terms())));
        });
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
        return CODEC.encode(new Snapshot(
                latest, tokens(), admitted, revoked(), Optional.of(machines()).filter(all -> !all.isEmpty())));
    }

    @Override
    public void restore(byte[] snapshot) {
        tokens.clear();
        admitted.clear();
        revoked.clear();
        machines.clear();
        latest = Instant.EPOCH;
        if (snapshot.length > 0) {
            Snapshot stored = CODEC.decode(snapshot, Snapshot.class);
            latest = stored.latest();
            stored.tokens().forEach(token -> tokens.put(token.id(), token));
            admitted.putAll(stored.admitted());
            stored.machines().orElse(List.of()).forEach(machine -> machines.put(machine.name(), machine));
            stored.revoked().forEach(agent -> revoked.put(agent.name(), agent));
        }
        publish();
    }
}
