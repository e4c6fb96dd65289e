package io.slipway.pipeline.timeseries.ingest.kafka;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tracks which offset of a partition can be committed. Messages are read in chunks and finish in any order. An offset
 * can be committed when all chunks before it are finished. Not thread-safe.
 */
final class OffsetTracker {
    /** Messages that were read together. */
    static final class Chunk {
        private final long nextOffset;
        private int unfinished;

        private Chunk(long nextOffset, int unfinished) {
            this.nextOffset = nextOffset;
            this.unfinished = unfinished;
        }

        /** Adds parts of a message that finish one by one. */
        void addParts(int count) {
            unfinished += count;
        }

        /** Marks one of its messages as finished. */
        void finishOne() {
            if (unfinished == 0) {
                throw new IllegalStateException("the chunk up to offset " + nextOffset + " has no unfinished messages");
            }
            unfinished--;
        }
    }

    private final Deque<Chunk> chunks = new ArrayDeque<>();
    private long committable = -1;
    private long committed = -1;
    private String metadata = "";

    /** Adds {@code count} messages that end before {@code nextOffset}. */
    Chunk add(int count, long nextOffset) {
        var chunk = new Chunk(nextOffset, count);
        chunks.add(chunk);
        return chunk;
    }

    /** Returns the offset to commit, or -1 if it has not changed since {@link #committed}. */
    long committable() {
        while (!chunks.isEmpty() && chunks.element().unfinished == 0) {
            committable = chunks.remove().nextOffset;
        }
        return committable == committed ? -1 : committable;
    }

    /** Returns the offset to commit with metadata. If only the metadata is new, this is the last committed offset. */
    long committable(String newMetadata) {
        long offset = committable();
        return offset < 0 && !newMetadata.equals(metadata) ? committed : offset;
    }

    /** Records that {@code offset} was committed. */
    void committed(long offset) {
        committed = Math.max(committed, offset);
    }

    /** Records that {@code offset} was committed with metadata. */
    void committed(long offset, String newMetadata) {
        committed(offset);
        metadata = newMetadata;
    }

    /** Whether all messages are finished. */
    boolean isDone() {
        committable();
        return chunks.isEmpty();
    }
}
