package io.slipway.http.testing;

import io.slipway.http.Headers;
import io.slipway.http.HttpTransport;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/** A listener that records all events. Thread-safe. */
public final class RecordedStream implements HttpTransport.StreamListener {
    private final CompletableFuture<Integer> status = new CompletableFuture<>();
    private final CompletableFuture<Headers> headers = new CompletableFuture<>();
    private final CompletableFuture<String> end = new CompletableFuture<>();
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    @Override
    public void onHeaders(int newStatus, Headers newHeaders) {
        status.complete(newStatus);
        headers.complete(newHeaders);
    }

    @Override
    public synchronized void onBytes(byte[] piece) {
        bytes.writeBytes(piece);
        notifyAll();
    }

    @Override
    public void onEnd(String failure) {
        end.complete(failure);
    }

    /** Waits for the status. */
    public int status() {
        return status.orTimeout(10, java.util.concurrent.TimeUnit.SECONDS).join();
    }

    /** Waits for the header fields. */
    public Headers headers() {
        return headers.orTimeout(10, java.util.concurrent.TimeUnit.SECONDS).join();
    }

    /** The text received so far. */
    public synchronized String text() {
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** Waits until {@code text} was received. */
    public synchronized void await(String text) throws InterruptedException {
        long end = System.nanoTime() + 10_000_000_000L;
        while (!text().contains(text)) {
            long left = (end - System.nanoTime()) / 1_000_000;
            if (left <= 0) {
                throw new AssertionError("'" + text + "' was not received within 10 s; got: '" + text() + "'");
            }
            wait(left);
        }
    }

    /** Completes with the failure, empty for a regular end. */
    public CompletableFuture<String> end() {
        return end;
    }
}
