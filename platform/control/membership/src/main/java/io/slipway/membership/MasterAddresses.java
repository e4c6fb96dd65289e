package io.slipway.membership;

import io.slipway.json.JsonCodec;
import io.slipway.json.StoredCodec;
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
    private static final StoredCodec CODEC = new StoredCodec(JsonCodec.PLAIN, "the masters", "version")
            .with("leads", LeaderRecord.class)
            .with("", Snapshot.class);

    private record Snapshot(Optional<String> leader, Optional<Instant> backup, TreeMap<String, URI> doors) {}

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
        return CODEC.encode(leader);
    }

    @Override
    public LeaderRecord decode(byte[] bytes) {
        return CODEC.decode(bytes, LeaderRecord.class);
    }

    @Override
    public byte[] snapshot() {
        return CODEC.encode(new Snapshot(latest().map(LeaderRecord::id), backup(), state.urls));
    }

    @Override
    public void restore(byte[] snapshot) {
        Snapshot stored = snapshot.length == 0
                ? new Snapshot(Optional.empty(), Optional.empty(), new TreeMap<>())
                : CODEC.decode(snapshot, Snapshot.class);
        String leader = stored.leader().orElse("");
        URI url = stored.doors().get(leader);
        state = new State(stored.doors(), url == null ? null : new LeaderRecord(leader, url), stored.backup());
    }
}
