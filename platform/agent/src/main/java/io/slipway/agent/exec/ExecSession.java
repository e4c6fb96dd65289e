package io.slipway.agent.exec;

import io.slipway.agent.container.Exec;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The streams of one command. Its output waits here until the client has confirmed it, so that a request can be
 * repeated; when too much waits, the command blocks. Thread-safe.
 */
final class ExecSession implements Exec.Input, Exec.Output {
    /** For each direction. */
    static final int MAX_WAITING_BYTES = 1 << 20;

    private final Deque<Piece> output = new ArrayDeque<>();
    private final Deque<Typed> input = new ArrayDeque<>();
    private long firstPiece;
    private int outputBytes;
    private int inputBytes;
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

    private synchronized @Nullable Typed next() throws InterruptedException {
        while (input.isEmpty() && !inputEnded) {
            wait();
        }
        Typed typed = input.poll();
        inputBytes -= typed == null ? 0 : typed.bytes().length;
        return typed;
    }
}
