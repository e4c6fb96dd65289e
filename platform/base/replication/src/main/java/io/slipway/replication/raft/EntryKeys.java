package io.slipway.replication.raft;

/** The keys with which the entries of an open log are written. {@link CommitPipeline}'s lock guards all changes. */
final class EntryKeys {
    /** The key of the last committed entry that has one: the log stays with it until a leader changes it. */
    private volatile String committed = StoredKeys.PLAIN;

    private Next next = new Next(StoredKeys.PLAIN, 0);

    /** The key and the least size of a leader's next entry. */
    record Next(String key, int bytes) {}

    /** The id of the key of the log, or {@link StoredKeys#PLAIN}. Any thread. */
    String committed() {
        return committed;
    }

    /** A committed entry or a snapshot has this key. */
    void found(String key) {
        if (!key.equals(StoredKeys.PLAIN)) {
            committed = key;
        }
    }

    /** This leader writes with this key from now on, and pads its next entry to so many bytes. */
    void writeWith(String key, int bytes) {
        next = new Next(key, bytes);
    }

    Next take() {
        Next taken = next;
        next = new Next(taken.key(), 0);
        return taken;
    }
}
