package io.slipway.membership.epoch;

import io.slipway.json.JsonCodec;
import io.slipway.json.StoredCodec;
import io.slipway.replication.Core;
import java.util.Optional;

/** Keeps the latest {@link EpochRecord}. Changed on its event loop only; any thread can read it. */
final class EpochCore implements Core<EpochRecord> {
    private static final StoredCodec CODEC = new StoredCodec(JsonCodec.PLAIN, "the epoch", "version")
            .with("epoch", EpochRecord.class)
            .with("", Snapshot.class);

    private volatile Optional<EpochRecord> latest = Optional.empty();

    private record Snapshot(Optional<EpochRecord> latest) {}

    Optional<EpochRecord> latest() {
        return latest;
    }

    @Override
    public void apply(EpochRecord record) {
        latest = Optional.of(record);
    }

    @Override
    public byte[] encode(EpochRecord record) {
        return CODEC.encode(record);
    }

    @Override
    public EpochRecord decode(byte[] bytes) {
        return CODEC.decode(bytes, EpochRecord.class);
    }

    @Override
    public byte[] snapshot() {
        return CODEC.encode(new Snapshot(latest));
    }

    @Override
    public void restore(byte[] snapshot) {
        latest = snapshot.length == 0
                ? Optional.empty()
                : CODEC.decode(snapshot, Snapshot.class).latest();
    }
}
