package io.slipway.replication.raft;

import io.slipway.replication.LogException;

/** Data of the log is intact, but encrypted with a key that this member lacks. */
public final class MissingKeyException extends LogException {
    /** @param key its id */
    public MissingKeyException(String key, LogCipher cipher) {
        super(
                "the log is encrypted with the key " + key + ", but " + cipher.source() + " has "
                        + (cipher.keys().isEmpty() ? "no key" : "only " + String.join(", ", cipher.keys()))
                        + ". Nothing was changed. Run 'slipway install deploy', or copy the log-key-file of another"
                        + " master. If the key is lost, restore a scheduled backup, which does not need it",
                null);
    }
}
