package io.slipway.universe.edge.haproxy;

/**
 * HAProxy's figures for one task.
 *
 * @param weight 0 if it gets no new requests
 * @param millis the sum of its response times
 */
public record Traffic(long weight, long open, long requests, long errors, long millis) {
    /** Of a task that HAProxy does not know. */
    public static final Traffic NONE = new Traffic(0, 0, 0, 0, 0);

    /** Together with that of another port of the task. */
    Traffic plus(Traffic other) {
        return new Traffic(
                Math.max(weight, other.weight),
                open + other.open,
                requests + other.requests,
                errors + other.errors,
                millis + other.millis);
    }
}
