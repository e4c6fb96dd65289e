package io.slipway.replication;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Appends the records of one component to the log. */
public interface LogChannel {
    /** The maximum size of an append in most logs, in bytes. */
    int MAX_APPEND_BYTES = 4 * 1024 * 1024;

    /** The maximum size of an append in this log; {@link Shell} splits larger decisions. */
    default int maxAppendBytes() {
        return MAX_APPEND_BYTES;
    }

    /** The {@link FormatLevel} at which appends have to be readable. It does not fall while this process leads. */
    default int formatLevel() {
        return FormatLevel.LATEST;
    }

    /**
     * Appends records atomically: after a crash either all of them are in the log or none. The appends of a term are
     * committed in call order. Appends that arrive while an entry is in flight are written together (group commit).
     *
     * @param term the term passed to {@link LogListener#leading}
     * @return completes on the listener's loop when the records are durable on a majority; fails with {@link
     *     NotLeadingException} if the outcome is unknown, so the records may still be committed later
     * @throws IllegalArgumentException if there are no records, or they are larger than {@link #maxAppendBytes}
     */
    CompletableFuture<Void> append(long term, List<byte[]> records);

    /**
     * Returns the total size of {@code records}. For implementations of {@link #append}.
     *
     * @throws IllegalArgumentException if there are none, or they have more than {@code most} bytes
     */
    static int checkedSize(List<byte[]> records, int most) {
        long bytes = 0;
        for (byte[] record : records) {
            bytes += record.length;
        }
        if (records.isEmpty() || bytes > most) {
            throw new IllegalArgumentException("cannot append " + records.size() + " records of " + bytes + " bytes"
                    + " in total: expected at least one record and at most " + most + " bytes");
        }
        return (int) bytes;
    }
}
