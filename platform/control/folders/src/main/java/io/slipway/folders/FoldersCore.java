package io.slipway.folders;

import io.slipway.folders.ledger.FolderRecord;
import io.slipway.folders.ledger.Ledger;
import io.slipway.json.JsonCodec;
import io.slipway.json.StoredCodec;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.Core;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** The folders in the log. Changed on its event loop only; any thread can read the {@link #ledger}. */
final class FoldersCore implements Core<FolderRecord> {
    private static final StoredCodec CODEC = new StoredCodec(JsonCodec.PLAIN, "the folders", "version")
            .with("changed", FolderRecord.Changed.class)
            .with("forgotten", FolderRecord.Forgotten.class)
            .with("snapshot", Snapshot.class);

    private volatile Ledger ledger = Ledger.EMPTY;

    private volatile Set<PathId> previews = Set.of();

    private record Snapshot(List<FolderRecord.Changed> folders) {}

    /** The present state. */
    Ledger ledger() {
        return ledger;
    }

    /** That of the ledger; asked for with each request of a task. */
    Set<PathId> previews() {
        return previews;
    }

    @Override
    public void apply(FolderRecord record) {
        Ledger before = ledger;
        ledger = before.apply(record);
        previews = ledger.previewPaths();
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
        Ledger restored = Ledger.EMPTY;
        if (snapshot.length > 0) {
            for (FolderRecord record : CODEC.decode(snapshot, Snapshot.class).folders()) {
                restored = restored.apply(record);
            }
        }
        ledger = restored;
        previews = restored.previewPaths();
    }
}
