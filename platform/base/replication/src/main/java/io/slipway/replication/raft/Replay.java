package io.slipway.replication.raft;

import io.slipway.replication.LogException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * The log on disk up to an entry: the latest snapshot and the valid entries after it.
 *
 * @param snapshot the latest; the states of some components may be later than {@code upTo}
 * @param entries the entries after the snapshot's base; some may already be contained in a component's state
 * @param upTo the index of the last entry
 */
record Replay(Snapshot snapshot, List<Counted> entries, long upTo) {
    /**
     * A valid entry.
     *
     * @param index its index in the log
     */
    record Counted(Entry entry, long index) {}

    /**
     * Reads the log.
     *
     * @throws LogException if an entry cannot be read
     */
    static Replay of(LogFolder folder, RatisMember member, long upTo) {
        Snapshot snapshot = folder.readSnapshot();
        while (true) {
            List<Counted> entries = new ArrayList<>();
            if (read(snapshot, member, folder.cipher(), upTo, entries)) {
                return new Replay(
                        snapshot, entries, Math.max(upTo, snapshot.base().index()));
            }
            Snapshot later = folder.readSnapshot();
            if (later.base().index() <= snapshot.base().index()) {
                throw new LogException("the log ends before entry " + upTo + ", which was already applied", null);
            }
            snapshot = later; // taken meanwhile, and the log before it was deleted
        }
    }

    private static boolean read(
            Snapshot snapshot, RatisMember member, LogCipher cipher, long upTo, List<Counted> into) {
        Position at = snapshot.base();
        for (long index = at.index() + 1; index <= upTo; index++) {
            LogEntryProto proto = member.entry(index);
            if (proto == null) {
                return false;
            }
            if (!proto.hasStateMachineLogEntry()) {
                at = at.passing(proto.getTerm(), index);
                continue;
            }
            ByteBuffer bytes = proto.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
            Entry.Stamp stamp = Entry.Stamp.decode(bytes);
            if (at.admits(stamp, proto.getTerm())) {
                into.add(new Counted(Entry.decode(bytes, cipher), index));
                at = at.after(stamp, proto.getTerm(), index);
            } else {
                at = at.passing(proto.getTerm(), index);
            }
        }
        return true;
    }
}
