package io.slipway.runtime.web;

import java.io.IOException;
import java.net.URI;

/** Decides whether a server may be asked on somebody else's behalf. Thread-safe; may block. */
@FunctionalInterface
public interface ServerCheck {
    /** Allows every server. */
    ServerCheck NONE = server -> {};

    /**
     * Returns if the host and port of an address may be asked.
     *
     * @throws Refusal if they may not
     * @throws IOException if that cannot be told now
     */
    void check(URI server) throws IOException;

    /** The server is closed to the one who asks. */
    final class Refusal extends IOException {
        private static final long serialVersionUID = 1L;

        public Refusal(String message) {
            super(message);
        }
    }
}
