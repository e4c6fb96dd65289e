package io.slipway.packages.repository;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Closes a network stream that has received no data for a while. The thread that reads it then gets an exception. */
public final class WatchedStream extends FilterInputStream {
    private final Duration timeout;
    private volatile long reads;
    private volatile boolean done;
    private volatile boolean timedOut;

    /** @param timeout the longest pause */
    public WatchedStream(InputStream in, Duration timeout) {
        super(in);
        this.timeout = timeout;
        scheduleCheck(0);
    }

    private void scheduleCheck(long before) {
        CompletableFuture.delayedExecutor(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> check(before));
    }

    private void check(long before) {
        if (done) {
            return;
        }
        long now = reads;
        if (now > before) {
            scheduleCheck(now);
            return;
        }
        timedOut = true;
        try {
            in.close();
        } catch (IOException e) {
            done = true; // the stream cannot be used any more anyway
        }
    }

    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate") // only one thread reads
    public int read(byte[] bytes, int offset, int length) throws IOException {
        try {
            int more = super.read(bytes, offset, length);
            reads++;
            return more;
        } catch (IOException e) {
            throw timedOut ? new IOException("no more data for " + timeout.toSeconds() + " s", e) : e;
        }
    }

    @Override
    public void close() throws IOException {
        done = true;
        super.close();
    }
}
