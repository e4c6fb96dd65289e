package io.slipway.endpoints;

/**
 * Requests to one or more tasks.
 *
 * @param errors those with a status of 500 or more, or without a response
 * @param millis the sum of the times until their responses began
 */
public record Counts(long requests, long errors, long millis) {
    /** No requests. */
    public static final Counts NONE = new Counts(0, 0, 0);

    /** The sum. */
    public Counts plus(Counts other) {
        return new Counts(requests + other.requests, errors + other.errors, millis + other.millis);
    }

    /** What was added to {@code earlier}; everything, if the counters have started again since. */
    public Counts since(Counts earlier) {
        return requests < earlier.requests || errors < earlier.errors || millis < earlier.millis
                ? this
                : new Counts(requests - earlier.requests, errors - earlier.errors, millis - earlier.millis);
    }
}
