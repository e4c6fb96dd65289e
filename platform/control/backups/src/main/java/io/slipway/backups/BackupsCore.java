package io.slipway.backups;

import io.slipway.json.JsonCodec;
import io.slipway.json.StoredCodec;
import io.slipway.replication.Core;

/** Keeps the {@link BackupState}. Changed on its event loop only; any thread can call {@link #state}. */
final class BackupsCore implements Core<BackupRecord> {
    private static final StoredCodec CODEC = new StoredCodec(JsonCodec.PLAIN, "the backups", "version")
            .with("settings", BackupRecord.Settings.class)
            .with("installer", BackupRecord.Installer.class)
            .with("results", BackupRecord.Results.class)
            .with("read-back", BackupRecord.ReadBack.class)
            .with("", BackupState.class);

    private volatile BackupState state = BackupState.EMPTY;

    BackupState state() {
        return state;
    }

    @Override
    public void apply(BackupRecord record) {
        BackupState old = state;
        state = record.applyTo(old);
    }

    @Override
    public byte[] encode(BackupRecord record) {
        return CODEC.encode(record);
    }

    @Override
    public BackupRecord decode(byte[] bytes) {
        return CODEC.decode(bytes, BackupRecord.class);
    }

    @Override
    public byte[] snapshot() {
        return CODEC.encode(state);
    }

    @Override
    public void restore(byte[] snapshot) {
        state = snapshot.length == 0 ? BackupState.EMPTY : CODEC.decode(snapshot, BackupState.class);
    }
}
