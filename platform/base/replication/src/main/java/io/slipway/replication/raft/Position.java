package io.slipway.replication.raft;

/**
 * A position in the log.
 *
 * @param term the term of the entry there
 * @param index the index of the entry there, -1 before the first
 * @param madeIn the term for which the last valid {@link Entry} up to there was written, 0 before the first
 * @param sequence the sequence number of that entry
 */
record Position(long term, long index, long madeIn, long sequence) {
    static final Position START = new Position(0, -1, 0, 0);

    /** Whether the entry with {@code stamp}, found in {@code foundInTerm}, is valid after this position. */
    boolean admits(Entry.Stamp stamp, long foundInTerm) {
        if (stamp.term() != foundInTerm) {
            return false;
        }
        return stamp.term() == madeIn ? stamp.sequence() == sequence + 1 : stamp.sequence() == 1;
    }

    Position after(Entry.Stamp stamp, long newTerm, long newIndex) {
        return new Position(newTerm, newIndex, stamp.term(), stamp.sequence());
    }

    /** The position after an entry that is ignored. */
    Position passing(long newTerm, long newIndex) {
        return new Position(newTerm, newIndex, madeIn, sequence);
    }
}
