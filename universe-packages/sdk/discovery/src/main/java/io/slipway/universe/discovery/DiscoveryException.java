package io.slipway.universe.discovery;

/** An app or endpoint was not found, or not in time. The message says what is missing and what to do. */
public final class DiscoveryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param message shown to users */
    public DiscoveryException(String message) {
        super(message);
    }
}
