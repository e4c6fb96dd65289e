package io.slipway.endpoints;

/**
 * What one proxy reports about one task.
 *
 * @param weight the weight with which it gets new requests; 0 if it gets none
 * @param open requests or connections that have not ended
 * @param counts since any earlier time
 */
public record TaskTraffic(int weight, long open, Counts counts) {
    /** Of a task that the proxy does not know. */
    public static final TaskTraffic NONE = new TaskTraffic(0, 0, Counts.NONE);

    /** Together with that of another port of the task. */
    public TaskTraffic plus(TaskTraffic other) {
        return new TaskTraffic(Math.max(weight, other.weight), open + other.open, counts.plus(other.counts));
    }
}
