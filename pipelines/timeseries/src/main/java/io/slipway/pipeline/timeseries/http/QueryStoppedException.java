package io.slipway.pipeline.timeseries.http;

/**
 * Thrown by {@link Request#checkpoint}, with a message for the user. Endpoints need not catch it: the server then
 * answers 503.
 */
public final class QueryStoppedException extends RuntimeException {
    public QueryStoppedException(String message) {
        super(message);
    }
}
