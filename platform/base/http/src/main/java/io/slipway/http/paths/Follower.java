package io.slipway.http.paths;

/**
 * How a master that does not lead handles a request. The rules follow the original APIs:
 * <ul>
 *   <li>Mesos masters redirect the scheduler API to the leader with 307; we do the same for agents.
 *   <li>Marathon forwards everything to the leader, but redirects the event stream with 302.
 * </ul>
 */
public enum Follower {
    /** The follower responds itself: the request is about this process, or always has the same response. */
    HERE,
    /**
     * Forwarded to the leader, so that one master counts failed logins; if it does not respond, the follower responds
     * itself.
     */
    LOGIN,
    /** Redirected to the leader with 302. */
    FOUND,
    /** Redirected to the leader with 307. */
    REDIRECT,
    /** Forwarded to the leader; without a leader, the follower returns the data it has, and marks it as such. */
    READ,
    /** Forwarded to the leader. The default. */
    ASK
}
