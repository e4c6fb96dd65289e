package io.slipway.pipeline.timeseries.ingest.kafka;

/**
 * Decides when reading pauses: while buffered rows use too much memory, enough batches are ready, or too many dead
 * letters are in flight. A backlog is best left in Kafka, where no garbage collection copies it. Reading resumes before
 * the ready batches run out: otherwise buffered rows would wait while the store is idle. Not thread-safe.
 */
final class Backpressure {
    /** Reading pauses above this number of dead letters in flight. */
    private static final int MAX_LETTERS = 10_000;

    /** How long a row waits for others of the same partition. Short, so that charts are up to date. */
    private static final long LINGER_MS = 100;

    /** The same while the store is busy. */
    private static final long LINGER_BUSY_MS = 1000;

    private final long maxBytes;
    private final int maxReady;
    private boolean paused;

    /**
     * @param maxBytes reading pauses if buffered rows use more memory
     * @param maxReady reading pauses if more batches are ready
     */
    Backpressure(long maxBytes, int maxReady) {
        this.maxBytes = maxBytes;
        this.maxReady = maxReady;
    }

    /** The memory limit for {@link Batcher}, which leaves some for the rows of one more poll. */
    static long bufferLimit(long maxBytes) {
        return maxBytes * 3 / 4;
    }

    /**
     * How long a row waits for others of the same partition. Larger batches increase the throughput, so rows wait
     * longer while the store is busy, but the store never waits for rows.
     *
     * @param inFlight batches that the store is writing
     * @param maxInFlight the maximum number of them
     */
    static long lingerMs(int inFlight, int maxInFlight) {
        return inFlight * 4 < maxInFlight ? LINGER_MS : LINGER_BUSY_MS;
    }

    /** Updates the decision. */
    boolean isPaused(Batcher batcher, int letters) {
        paused = paused
                ? batcher.isFull() || batcher.readyBatches() > maxReady / 2 || letters > MAX_LETTERS / 2
                : batcher.bufferedBytes() > maxBytes || batcher.readyBatches() > maxReady || letters > MAX_LETTERS;
        return paused;
    }
}
