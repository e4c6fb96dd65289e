package io.slipway.agent.exec;

import io.slipway.agent.container.Exec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The streams of one command. Its output waits here until the client has confirmed it, so that a request can be
 * repeated; when too much waits, the command blocks. Thread-safe.
 */
public final class ExecSession implements Exec.Input, Exec.Output {
    /** For each direction. */
    static final int MAX_WAITING_BYTES = 1 << 20;

    private final Deque<Piece> output = new ArrayDeque<>();
    private final Deque<Typed> input = new ArrayDeque<>();
    private long firstPiece;
    private int outputBytes;
    private int inputBytes;
    private long received;
    private boolean inputEnded;
    private @Nullable End end;
    private CompletableFuture<Void> news = new CompletableFuture<>();

    /** @param error whether it is of stderr */
    record Piece(boolean error, byte[] bytes) {}

    /** @param size null if these are bytes */
    private record Typed(byte[] bytes, Exec.@Nullable Terminal size) {}

    /** @param problem why the command could not be run; empty if it has an exit code */
    record End(int code, String problem) {}

    /**
     * @param next the number of the piece after these
     * @param end null while the command runs
     */
    record Read(List<Piece> pieces, long next, @Nullable End end) {}

    @Override
    public void write(boolean error, byte[] bytes) throws InterruptedException {
        synchronized (this) {
            while (outputBytes >= MAX_WAITING_BYTES) {
                wait();
            }
            output.add(new Piece(error, bytes));
            outputBytes += bytes.length;
        }
        announce();
    }

    void ended(End how) {
        synchronized (this) {
            end = how;
        }
        announce();
    }

    private void announce() {
        CompletableFuture<Void> waiting;
        synchronized (this) {
            waiting = news;
            news = new CompletableFuture<>();
        }
        waiting.complete(null);
    }

    /** Drops the pieces before {@code from}. The result completes when there are others, or the command has ended. */
    synchronized CompletableFuture<Void> confirm(long from) {
        while (firstPiece < from && !output.isEmpty()) {
            outputBytes -= output.remove().bytes().length;
            firstPiece++;
        }
        notifyAll();
        return output.isEmpty() && end == null ? news.copy() : CompletableFuture.completedFuture(null);
    }

    synchronized Read read() {
        return new Read(List.copyOf(output), firstPiece + output.size(), end);
    }

    synchronized boolean hasEnded() {
        return end != null;
    }

    /** As {@link #offer(byte[])}, but input that starts before the end of what has arrived is a repetition. */
    synchronized boolean offer(byte[] bytes, long offset) {
        return offset < received || offer(bytes);
    }

    /** Adds input; none ends it. Returns false if too much waits. */
    synchronized boolean offer(byte[] bytes) {
        if (inputBytes >= MAX_WAITING_BYTES && bytes.length > 0) {
            return false;
        }
        if (bytes.length == 0) {
            inputEnded = true;
        } else if (!inputEnded) {
            input.add(new Typed(bytes, null));
            inputBytes += bytes.length;
            received += bytes.length;
        }
        notifyAll();
        return true;
    }

    /** Changes the size of the terminal, after the input so far. */
    synchronized void resize(Exec.Terminal size) {
        if (!input.isEmpty() && input.getLast().size() != null) {
            input.removeLast();
        }
        input.add(new Typed(new byte[0], size));
        notifyAll();
    }

    @Override
    public void passTo(Exec.Receiver<byte[]> bytes, Exec.Receiver<Exec.Terminal> sizes)
            throws IOException, InterruptedException {
        for (Typed typed = next(); typed != null; typed = next()) {
            Exec.Terminal size = typed.size();
            if (size == null) {
                bytes.accept(typed.bytes());
            } else if (size.isKnown()) {
                sizes.accept(size);
            }
        }
    }

    /** The input, for work that reads it by itself. */
    public InputStream input() {
        return new Reader();
    }

    /** The standard output. */
    public OutputStream output() {
        return new Writer();
    }

    private final class Reader extends InputStream {
        private ByteArrayInputStream piece = new ByteArrayInputStream(new byte[0]);

        /** Blocks, because gzip takes 0 for the end. */
        @Override
        public int available() throws IOException {
            try {
                while (piece.available() == 0) {
                    Typed typed = next();
                    if (typed == null) {
                        break;
                    }
                    piece = new ByteArrayInputStream(typed.bytes());
                }
                return piece.available();
            } catch (InterruptedException e) {
                throw new InterruptedIOException("it was cancelled");
            }
        }

        @Override
        public int read() throws IOException {
            return available() == 0 ? -1 : piece.read();
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            return available() == 0 ? -1 : piece.read(bytes, offset, length);
        }
    }

    private final class Writer extends OutputStream {
        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedException();
                }
                ExecSession.this.write(false, Arrays.copyOfRange(bytes, offset, offset + length));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // closing a stream around this one writes again
                throw new InterruptedIOException("it was cancelled");
            }
        }
    }

    private synchronized @Nullable Typed next() throws InterruptedException {
        while (input.isEmpty() && !inputEnded) {
            wait();
        }
        Typed typed = input.poll();
        inputBytes -= typed == null ? 0 : typed.bytes().length;
        return typed;
    }
}
