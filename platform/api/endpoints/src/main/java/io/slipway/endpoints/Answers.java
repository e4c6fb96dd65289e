package io.slipway.endpoints;

/**
 * How the tasks of a route have answered in some time.
 *
 * @param good with a status below 400
 * @param rejected with a status from 400 to 499
 * @param failed with a status of 500 or more, or not at all before the client or the load balancer gave up
 */
public record Answers(long good, long rejected, long failed) {
    /** No requests. */
    public static final Answers NONE = new Answers(0, 0, 0);

    /** The sum. */
    public Answers plus(Answers other) {
        return new Answers(good + other.good, rejected + other.rejected, failed + other.failed);
    }

    /** The number of requests. */
    public long total() {
        return good + rejected + failed;
    }

    /** The part of the requests that has failed, from 0 to 1. */
    public double failureRate() {
        return failed / (double) Math.max(1, total());
    }
}
