package io.slipway.folders;

import io.slipway.folders.ledger.FolderRecord;
import io.slipway.folders.ledger.Ledger;
import io.slipway.json.JsonCodec;
import io.slipway.json.StoredCodec;
import io.slipway.replication.Core;
import io.slipway.runtime.format.Since;
import java.util.List;
import java.util.function.Supplier;

/** The folders in the log. Changed on its event loop only; any thread can read the {@link #ledger}. */
@Since(level = 3, feature = "applying a folder")
final class FoldersCore implements Core<FolderRecord> {
    private static final StoredCodec CODEC = new StoredCodec(JsonCodec.PLAIN, "the folders", "version")
            .with("changed", FolderRecord.Changed.class)
            .with("forgotten", FolderRecord.Forgotten.class)
            .with("snapshot", Snapshot.class);

    private volatile Ledger ledger = Ledger.EMPTY;

    private record Snapshot(List<FolderRecord.Changed> folders) {}

    /** The present state. */
    Ledger ledger() {
        return ledger;
    }

    @Override
    public void apply(FolderRecord record) {
        Ledger before = ledger;
        ledger = before.apply(record);
    }

    @Override
    public byte[] encode(FolderRecord record) {
        return CODEC.encode(record);
    }

    @Override
    public FolderRecord decode(byte[] bytes) {
        return CODEC.decode(bytes, FolderRecord.class);
    }

    @Override
    public byte[] snapshot() {
        return frozen().get();
    }

    @Override
    public Supplier<byte[]> frozen() {
        Ledger now = ledger;
        return () -> CODEC.encode(new Snapshot(now.folders().values().stream()
                .map(one -> new FolderRecord.Changed(
                        one.id(),
                        one.applied(),
                        one.unfinished(),
                        one.preview(),
                        List.copyOf(one.entries().values()),
                        List.of()))
                .toList()));
    }

    @Override
    public void restore(byte[] snapshot) {
        ledger = Ledger.EMPTY;
        if (snapshot.length > 0) {
            CODEC.decode(snapshot, Snapshot.class).folders().forEach(this::apply);
        }
    }
}
