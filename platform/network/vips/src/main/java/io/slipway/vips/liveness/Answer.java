package io.slipway.vips.liveness;

/** What comes back when a TCP connection is begun. */
enum Answer {
    ACCEPTED,
    /** The machine runs, and nothing listens at the port. */
    REFUSED,
    /** Nothing in time, or that there is no route. */
    NONE
}
