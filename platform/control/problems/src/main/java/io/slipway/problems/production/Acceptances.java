package io.slipway.problems.production;

import io.slipway.json.JsonCodec;
import io.slipway.json.StoredCodec;
import io.slipway.replication.Core;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** The gaps that operators have accepted, by their ids. */
final class Acceptances implements Core<Acceptances.Change> {
    private static final StoredCodec CODEC = new StoredCodec(JsonCodec.PLAIN, "the accepted gaps", "version")
            .with("accepted", Accepted.class)
            .with("reopened", Reopened.class)
            .with("", Snapshot.class);

    private final Map<String, Acceptance> all = new TreeMap<>();

    /** @param by empty on a cluster without logins */
    record Acceptance(String reason, String by, Instant at) {}

    sealed interface Change {}

    record Accepted(String gap, Acceptance acceptance) implements Change {}

    record Reopened(String gap) implements Change {}

    private record Snapshot(Map<String, Acceptance> gaps) {}

    Map<String, Acceptance> all() {
        return Map.copyOf(all);
    }

    @Override
    public void apply(Change change) {
        if (change instanceof Accepted one) {
            all.put(one.gap, one.acceptance);
        } else {
            all.remove(((Reopened) change).gap);
        }
    }

    @Override
    public byte[] encode(Change change) {
        return CODEC.encode(change);
    }

    @Override
    public Change decode(byte[] bytes) {
        return CODEC.decode(bytes, Change.class);
    }

    @Override
    public byte[] snapshot() {
        return CODEC.encode(new Snapshot(all));
    }

    @Override
    public void restore(byte[] snapshot) {
        all.clear();
        if (snapshot.length > 0) {
            all.putAll(CODEC.decode(snapshot, Snapshot.class).gaps);
        }
    }
}
