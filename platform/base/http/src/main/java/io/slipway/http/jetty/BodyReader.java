package io.slipway.http.jetty;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.NanoTime;
import org.jspecify.annotations.Nullable;

/** Reads a request body up to a maximum size, without blocking a thread. */
final class BodyReader implements Runnable {
    /** The body exceeds the maximum size. */
    static final class TooLong extends Exception {}

    /** Other requests use all memory for bodies. */
    static final class Busy extends Exception {}

    private static final byte[] NONE = new byte[0];
    private static final int FIRST_BYTES = 8192;

    /** Slow clients use memory that others need. */
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final Request request;
    private final int maxBytes;
    private final BodyBudget budget;
    private final BiConsumer<byte[], @Nullable Throwable> done;
    private long taken;
    private byte[] bytes = NONE;
    private int size;

    /**
     * @param budget the memory for bodies; released by {@link #release}
     * @param done called once, with the body or an error
     */
    BodyReader(Request request, int maxBytes, BodyBudget budget, BiConsumer<byte[], @Nullable Throwable> done) {
        this.budget = budget;
        this.request = request;
        this.maxBytes = maxBytes;
        this.done = done;
    }

    @Override
    public void run() {
        if (request.getLength() > maxBytes) {
            done.accept(NONE, new TooLong());
            return;
        }
        while (true) {
            Content.Chunk chunk = request.read();
            if (chunk == null) {
                request.demand(this);
                return;
            }
            if (Content.Chunk.isFailure(chunk)) {
                done.accept(NONE, chunk.getFailure());
                return;
            }
            if (NanoTime.since(request.getBeginNanoTime()) > LIMIT.toNanos()) {
                chunk.release();
                done.accept(NONE, new TimeoutException("the body did not arrive within " + LIMIT.toSeconds() + " s"));
                return;
            }
            boolean fits = chunk.remaining() <= maxBytes - size;
            boolean room = fits && append(chunk);
            boolean last = chunk.isLast();
            chunk.release();
            if (!room) {
                done.accept(NONE, fits ? new Busy() : new TooLong());
                return;
            }
            if (last) {
                done.accept(size == bytes.length ? bytes : Arrays.copyOf(bytes, size), null);
                return;
            }
        }
    }

    /** Releases the memory of the body; call it once, after the response. */
    void release() {
        budget.release(taken);
        taken = 0;
    }

    /** Returns false if there is no memory left for bodies. */
    private boolean append(Content.Chunk chunk) {
        int more = chunk.remaining();
        if (size + more > bytes.length) {
            // Memory is reserved for received bytes only, not for the announced length.
            long most = request.getLength() > 0 ? request.getLength() : maxBytes;
            int wanted = (int) Math.min(most, Math.max(2L * bytes.length, FIRST_BYTES));
            int length = Math.max(wanted, size + more);
            if (!budget.take(length - bytes.length)) {
                return false;
            }
            taken += length - bytes.length;
            bytes = Arrays.copyOf(bytes, length);
        }
        chunk.getByteBuffer().get(bytes, size, more);
        size += more;
        return true;
    }
}
