package io.slipway.http;

import java.util.concurrent.CompletableFuture;

/** Sends requests to one server, over the network or directly to a handler in the same process. Thread-safe. */
public interface HttpTransport {
    /** Returns the whole response. Fails with an {@link java.io.IOException} if there is none. */
    CompletableFuture<HttpResponse.Full> send(HttpRequest request);

    /** Opens a stream; the listener must not block. */
    StreamHandle stream(HttpRequest request, StreamListener listener);

    /** Receives a streamed response. */
    interface StreamListener {
        /** The status and header fields; called before {@link #onBytes}. */
        void onHeaders(int status, Headers headers);

        /** The next bytes, split anywhere. */
        void onBytes(byte[] piece);

        /** Runs {@code more} when further bytes may be read from the network. */
        default void whenReady(Runnable more) {
            more.run();
        }

        /**
         * The end; {@code failure} is empty for a regular one. Without a response, {@link #onHeaders} is not called
         * before.
         */
        void onEnd(String failure);
    }

    /** A stream that is being received. */
    interface StreamHandle extends AutoCloseable {
        /** Ends the stream; the listener may get no further calls, not even {@code onEnd}. */
        @Override
        void close();
    }
}
