package io.slipway.scheduler.release;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleaseJob;
import java.time.Instant;
import java.util.Locale;

/**
 * Where a job of a release is. {@link JobMachine} defines the transitions.
 *
 * @param since when it began to wait, was started, or ended
 * @param note what it waits for, or why it failed; may be empty
 */
public record JobStatus(PathId id, Phase phase, Instant since, String note) {
    /** The phases. */
    public enum Phase {
        /** For the apps and jobs that it depends on. */
        WAITING,
        /** Its run may or may not exist. */
        STARTING,
        /** Its run exists, and is never created again. */
        RUNNING,
        SUCCEEDED,
        FAILED,
        /** The release failed before its turn. */
        SKIPPED;

        /** As the API writes it. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Whether a task may run. */
        public boolean isActive() {
            return this == STARTING || this == RUNNING;
        }

        /** Whether it is final. */
        public boolean isEnd() {
            return this != WAITING && !isActive();
        }
    }

    /** For messages. */
    public String describe() {
        return "job " + ReleaseJob.jobId(id) + (phase == Phase.SUCCEEDED || phase == Phase.FAILED ? " " : " is ")
                + phase.text() + (note.isEmpty() ? "" : ": " + note);
    }
}
