package io.slipway.artifacts.transfer;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Collects the progress of all threads of one fetch. Thread-safe. */
public final class TransferMeter {
    private final AtomicInteger filesDone = new AtomicInteger();
    private final AtomicInteger filesTotal = new AtomicInteger();
    private final AtomicLong bytesDone = new AtomicLong();
    private final AtomicLong bytesTotal = new AtomicLong();
    private volatile String current = "";

    /** Adds required files. */
    public void expectFiles(int count) {
        filesTotal.addAndGet(count);
    }

    /** Adds required bytes. */
    public void expectBytes(long count) {
        bytesTotal.addAndGet(count);
    }

    /** Sets the current activity, for display. */
    public void doing(String what) {
        current = what;
    }

    /** Adds received bytes; a negative number subtracts those of a failed attempt. */
    public void bytes(long count) {
        bytesDone.addAndGet(count);
    }

    /** Adds a complete file. */
    public void fileDone() {
        filesDone.incrementAndGet();
    }

    /** The present progress. */
    public FetchProgress progress() {
        long done = bytesDone.get();
        return new FetchProgress(
                filesDone.get(),
                Math.max(filesTotal.get(), filesDone.get()),
                done,
                Math.max(done, bytesTotal.get()),
                current);
    }
}
