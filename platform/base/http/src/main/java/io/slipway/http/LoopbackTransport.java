package io.slipway.http;

import io.slipway.runtime.loop.Blocking;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes requests directly to a handler in the same process. Responses are the same as over the network: a handler that
 * fails returns 500, and HEAD has no body. The handler runs on the caller's thread; responses arrive on the thread that
 * completes them.
 */
public final class LoopbackTransport implements HttpTransport {
    /** The maximum size of a response to {@link #send}, and of the queue for a slow stream listener. */
    static final int MAX_BYTES = 64 * 1024 * 1024;

    private final HttpHandler handler;

    /** @param handler handles the requests */
    public LoopbackTransport(HttpHandler handler) {
        this.handler = new SafeHandler(handler);
    }

    @Override
    public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
        return ResponseReader.whole(this, request, MAX_BYTES);
    }

    @Override
    public StreamHandle stream(HttpRequest request, StreamListener listener) {
        StreamQueue queue = new StreamQueue(MAX_BYTES, new ToListener(listener));
        handler.handle(request).whenComplete((response, unused) -> {
            try {
                deliver(request, response, listener, queue);
            } catch (RuntimeException e) {
                queue.fail("the listener failed: " + e);
            }
        });
        return () -> queue.fail(ToListener.CLOSED_BY_READER);
    }

    private static void deliver(
            HttpRequest request, HttpResponse response, StreamListener listener, StreamQueue queue) {
        listener.onHeaders(response.status(), response.headers());
        if (request.method().equals("HEAD")) {
            queue.close();
        } else if (response instanceof HttpResponse.Full full) {
            queue.send(full.body());
            queue.close();
        } else if (response instanceof HttpResponse.Stream stream) {
            stream.body().open(queue);
        } else if (response instanceof HttpResponse.File file) {
            CompletableFuture.runAsync(() -> sendFile(file, queue), Blocking.THREADS);
        } else {
            queue.fail("proxied responses are only available over the network");
        }
    }

    private static void sendFile(HttpResponse.File file, StreamQueue queue) {
        try (InputStream content = Channels.newInputStream(file.content().open())) {
            queue.send(content.readAllBytes());
            queue.close();
        } catch (IOException e) {
            queue.fail("cannot read " + file.file() + ": " + e);
        }
    }

    /** Passes the queued pieces to the listener. */
    private record ToListener(StreamListener listener) implements StreamQueue.Writer {
        private static final String CLOSED_BY_READER = "closed by the reader";

        @Override
        public void write(byte[] bytes, Consumer<@Nullable Throwable> done) {
            RuntimeException failure = null;
            try {
                if (bytes.length > 0) {
                    listener.onBytes(bytes);
                }
            } catch (RuntimeException e) {
                failure = e;
            }
            done.accept(failure);
        }

        @Override
        public void abort() {
            // A call of the listener cannot be interrupted.
        }

        @Override
        public void end(String failure) {
            if (!failure.equals(CLOSED_BY_READER)) {
                listener.onEnd(failure);
            }
        }
    }
}
