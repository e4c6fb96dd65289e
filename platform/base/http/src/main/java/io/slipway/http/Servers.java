package io.slipway.http;

import java.net.URI;
import java.util.Optional;

/**
 * The servers that can handle a proxied request. They are tried one after the other, as long as the request can be
 * repeated.
 */
public interface Servers {
    /** The next server to try; empty if there is none. For one thread at a time. */
    Optional<Attempt> next();

    /**
     * A request to one server. The methods are called when its state changes; {@link #ended} is always called, as the
     * last. Thread-safe.
     */
    interface Attempt {
        /** The server's address without a path, such as {@code http://10.0.0.7:31005}. */
        URI server();

        /**
         * The request is about to be sent.
         *
         * @param end closes the client's connection, and with it the request or its WebSocket; must not be called after
         *     {@link #ended}
         */
        default void begun(Runnable end) {}

        /** The server has the whole request. It may have answered already. */
        default void sent() {}

        /** The server has started to respond. */
        void answered(int status);

        /** The server did not accept the connection, or did not respond. */
        void failed();

        /** The request and its connections have ended. May be called twice. */
        void ended();
    }

    /** A single server, tried once. */
    static Servers only(URI server) {
        return new SingleServer(server);
    }
}
