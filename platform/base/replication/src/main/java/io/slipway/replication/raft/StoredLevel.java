package io.slipway.replication.raft;

import io.slipway.replication.FormatLevel;
import io.slipway.replication.LogException;
import io.slipway.replication.LogListener;
import io.slipway.runtime.loop.EventLoop;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;

/**
 * The {@link FormatLevel} of a log. It is stored like a component, whose records and state are the level in decimal
 * digits. The {@link CommitPipeline} applies them itself, so that the level is known before any component gets a later
 * entry or starts to lead. Changed under the pipeline's lock; read on any thread.
 *
 * <p>An empty record leaves the level, and asks each member for a snapshot: see {@link KeyChange}.
 */
final class StoredLevel implements LogListener {
    static final String NAME = "format-level";

    private final EventLoop loop;
    private volatile int committed = FormatLevel.FIRST;
    private volatile boolean founding;

    StoredLevel(EventLoop loop) {
        this.loop = loop;
    }

    static byte[] encode(int level) {
        return Integer.toString(level).getBytes(StandardCharsets.UTF_8);
    }

    private static int decode(byte[] record) {
        return record.length == 0 ? FormatLevel.FIRST : Integer.parseInt(new String(record, StandardCharsets.UTF_8));
    }

    /** The level of a snapshot. */
    static int of(Snapshot snapshot) {
        Snapshot.State state = snapshot.of(NAME);
        return state.records().stream().mapToInt(StoredLevel::decode).reduce(decode(state.bytes()), Math::max);
    }

    /** The level of new appends. */
    int current() {
        return founding ? FormatLevel.LATEST : committed;
    }

    boolean isFounding() {
        return founding;
    }

    /** Sets whether this leader has begun an empty log with the latest level, which precedes all its appends. */
    void founding(boolean begun) {
        founding = begun;
    }

    /** @throws LogException if this release does not read the committed level */
    void apply(byte[] record, LogFolder folder) {
        int level = decode(record);
        if (level > FormatLevel.LATEST) {
            throw new LogException(
                    "the log has format level " + level + ", and this version reads up to level " + FormatLevel.LATEST
                            + "; start the version that wrote it",
                    null);
        }
        if (level > committed) {
            folder.markLevel(level);
            committed = level;
        }
    }

    @Override
    public EventLoop loop() {
        return loop;
    }

    /** The level only rises, so a later value than at the time of this call is valid too. */
    @Override
    public Supplier<byte[]> snapshot() {
        return () -> encode(committed);
    }

    @Override
    public void restore(byte[] snapshot) {}

    @Override
    public void committed(List<byte[]> records) {}

    @Override
    public void leading(long term) {}

    @Override
    public void following() {}

    @Override
    public void failed(LogException cause) {}
}
