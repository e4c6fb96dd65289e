package io.slipway.replication.raft;

import io.slipway.replication.LogException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates the exceptions for all errors of the log in {@code folder}, with what to do about each.
 *
 * @param folder the log's folder
 */
record LogErrors(Path folder) {
    private static final String REPLACE = "Nothing was changed. If other members have the log, move the folder away"
            + " and replace this member, which then gets a copy. Otherwise restore the folder from a backup";

    /** Wraps {@code failure}, unless it already is a {@link LogException}. */
    LogException of(Throwable failure) {
        return failure instanceof LogException known ? known : damaged(failure);
    }

    private static String reason(@Nullable Throwable failure) {
        Throwable root = failure;
        while (root != null && root.getCause() != null && !root.equals(root.getCause())) {
            root = root.getCause();
        }
        return root == null ? "unknown reason" : String.valueOf(root.getMessage());
    }

    LogException damaged(@Nullable Throwable cause) {
        return new LogException(
                "the log in " + folder + " cannot be used: " + reason(cause)
                        + ". Nothing was changed; free some space or repair the disk, or restore the folder"
                        + " from a backup. If other members have the log, replace this one, which then gets a copy",
                cause);
    }

    /** @param found what is wrong there, and what was expected */
    LogException damagedSegment(Path file, long at, long index, String found) {
        return new LogException(
                "the log in " + folder + " cannot be used: " + file + " is damaged at byte " + at + ", where entry "
                        + index + " begins: " + found + ". " + REPLACE,
                null);
    }

    LogException missing(long from, long to, String where) {
        return new LogException(
                "the log in " + folder + " cannot be used: entries " + from + " to " + to
                        + " were written and are not there: " + where + ". " + REPLACE,
                null);
    }

    LogException unknown(List<String> names) {
        return new LogException(
                "the log in " + folder + " has records of unknown components " + names + "; start a version that"
                        + " has them",
                null);
    }

    LogException refusedEntry(Throwable failure) {
        return new LogException("the log in " + folder + " did not accept an entry: " + failure, failure);
    }

    /** The disk refused a write, so no further write can be acknowledged. */
    LogException notWritten(Throwable cause) {
        return new LogException(
                "cannot write the log in " + folder + ": " + reason(cause)
                        + ". Acknowledged writes are safe; free some space or repair the disk, then restart",
                cause);
    }

    /** The same for a snapshot. */
    LogException snapshotNotWritten(Throwable cause) {
        return new LogException(
                "cannot write a snapshot of the log in " + folder + ": " + reason(cause)
                        + ". Acknowledged writes are safe; free some space or repair the disk, then restart",
                cause);
    }

    LogException stoppedByItself() {
        return new LogException(
                "the log in " + folder + " stopped unexpectedly; see the log file of this process" + " for the reason",
                null);
    }
}
