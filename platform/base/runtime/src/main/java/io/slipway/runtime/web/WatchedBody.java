package io.slipway.runtime.web;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The body of one response. Unlike the JDK's stream it ends after silence, an interrupt or a cancellation, and yields
 * the bytes that it got before a failure. Read by one thread.
 */
final class WatchedBody extends InputStream implements HttpResponse.BodySubscriber<InputStream> {
    private static final long CHECK_MS = 100;

    /** A part of the body; the last one has no successor. */
    private record Piece(
            Iterator<ByteBuffer> buffers, @Nullable CompletableFuture<Piece> next) {}

    private final Duration silence;
    private final Runnable cancellation;
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private volatile CompletableFuture<Piece> arriving = new CompletableFuture<>();
    private Piece piece = new Piece(Collections.emptyIterator(), arriving);
    private ByteBuffer buffer = ByteBuffer.allocate(0);

    WatchedBody(Duration silence, Runnable cancellation) {
        this.silence = silence;
        this.cancellation = cancellation;
    }

    /** Sends a request and waits for the header of the response, whose body is this stream. */
    HttpResponse<InputStream> exchange(HttpClient client, HttpRequest request) throws IOException {
        CompletableFuture<HttpResponse<InputStream>> response = client.sendAsync(request, header -> this);
        try {
            return await(response);
        } catch (IOException | RuntimeException e) {
            response.cancel(true);
            close();
            throw e;
        }
    }

    private <T> T await(CompletableFuture<T> result) throws IOException {
        for (long waitedMs = CHECK_MS; ; waitedMs += CHECK_MS) {
            cancellation.run();
            try {
                return result.get(CHECK_MS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (waitedMs >= silence.toMillis()) {
                    throw new HttpTimeoutException("timed out: received nothing for " + silence.toMillis() + " ms");
                }
            } catch (ExecutionException e) {
                throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            }
        }
    }

    @Override
    public int read() throws IOException {
        return fill() ? Byte.toUnsignedInt(buffer.get()) : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length > 0 && !fill()) {
            return -1;
        }
        int count = Math.min(length, buffer.remaining());
        buffer.get(bytes, offset, count);
        return count;
    }

    private boolean fill() throws IOException {
        while (!buffer.hasRemaining()) {
            if (piece.buffers.hasNext()) {
                buffer = piece.buffers.next();
            } else if (piece.next == null) {
                return false;
            } else {
                piece = await(piece.next);
                subscription.thenAccept(source -> source.request(1));
            }
        }
        return true;
    }

    @Override
    public void close() {
        if (piece.next != null) {
            subscription.thenAccept(Flow.Subscription::cancel);
        }
    }

    @Override
    public CompletionStage<InputStream> getBody() {
        return CompletableFuture.completedStage(this);
    }

    @Override
    public void onSubscribe(Flow.Subscription source) {
        subscription.complete(source);
        source.request(1);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        CompletableFuture<Piece> arrived = arriving;
        arriving = new CompletableFuture<>();
        arrived.complete(new Piece(buffers.iterator(), arriving));
    }

    @Override
    public void onError(Throwable failure) {
        arriving.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
        arriving.complete(new Piece(Collections.emptyIterator(), null));
    }
}
