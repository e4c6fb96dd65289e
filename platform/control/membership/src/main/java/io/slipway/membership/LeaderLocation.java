package io.slipway.membership;

import java.net.URI;

/** Where the leader is, as one master knows it. */
public sealed interface LeaderLocation {
    /** This master is the leader. */
    record Local() implements LeaderLocation {}

    /**
     * Another master is the leader.
     *
     * @param id its id among the members of the log
     * @param url its front door
     */
    record Remote(String id, URI url) implements LeaderLocation {}

    /**
     * There is no leader, or this master does not know it.
     *
     * @param reason why, to be put after a colon or into parentheses
     * @param temporary whether a leader is expected within seconds, so that it makes sense to wait
     */
    record Unknown(String reason, boolean temporary) implements LeaderLocation {}
}
