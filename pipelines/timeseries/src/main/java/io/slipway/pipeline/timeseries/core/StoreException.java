package io.slipway.pipeline.timeseries.core;

/** A request to the store failed. */
public final class StoreException extends RuntimeException {
    private final Kind kind;

    /** The kind of failure. */
    public enum Kind {
        /** Retry later: nodes are down, slow or overloaded, or the tables do not exist yet. */
        RETRY,
        /** The written data is invalid: too large, or of a wrong type. */
        REFUSED
    }

    /** Also for tests of what depends on a store. */
    public StoreException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /** The HTTP status that tells clients whether to repeat a request. */
    public int status() {
        return kind == Kind.RETRY ? 503 : 400;
    }

    /** The kind of failure. */
    public Kind kind() {
        return kind;
    }
}
