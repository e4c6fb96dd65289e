package io.slipway.simulation.log;

import java.util.List;

/** The messages between members. */
sealed interface Message {
    /** The sender's term. */
    long term();

    /** A candidate requests a vote. Includes the end of its log. */
    record AskVote(long term, int candidate, long lastIndex, long lastTerm) implements Message {}

    record Vote(long term, int voter, boolean granted) implements Message {}

    /** The leader's entries after {@code previous}, and its last committed index. */
    record Append(long term, int leader, long previous, long previousTerm, List<Entry> entries, long committed)
            implements Message {}

    /**
     * @param matches the last index up to which the logs match and the follower has flushed; if refused, where to retry
     */
    record Appended(long term, int follower, boolean accepted, long matches) implements Message {}

    /** A snapshot for a follower whose next entries the leader no longer has. */
    record Install(long term, int leader, Snapshot snapshot) implements Message {}

    /** Requests an immediate election. */
    record TakeOver(long term) implements Message {}
}
