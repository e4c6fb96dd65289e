package io.slipway.mesosapi.agent;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The bodies of the requests by which the leader has an agent work on the backups of a volume. */
public final class BackupCalls {

    /** Packages have this label, also without a value, and know by themselves what to do with a restored volume. */
    public static final String SELF_RESTORING_LABEL = "SLIPWAY_BACKUP_OWN";

    private BackupCalls() {}

    /** Returns whether these labels have the command that loads a dump. */
    public static boolean declaresRestore(Map<String, String> labels) {
        return !labels.getOrDefault("SLIPWAY_BACKUP_RESTORE", "").isBlank();
    }

    /**
     * The location of the cluster's backups. The values for S3 are empty for a folder.
     *
     * @param address an absolute path, or {@code s3://bucket/folder}
     * @param credentials {@code ACCESS-KEY:SECRET-KEY}, possibly with a session token on a second line
     * @param authorities certificates in PEM
     * @param series is in the names of the masters' files, by which an agent recognizes their folder
     */
    public record Location(
            String address, String endpoint, String region, String credentials, String authorities, String series) {
        public boolean isFolder() {
            return endpoint.isEmpty();
        }

        /** Returns the same for a check at a time when the masters may have no file there yet. */
        public Location unwritten() {
            return new Location(address, endpoint, region, credentials, authorities, "");
        }

        @Override
        public String toString() {
            return address;
        }
    }

    /**
     * The restic repository of one volume. At {@code /volumes/snapshots} it starts a session whose output is
     * {@link Snapshots}.
     *
     * @param path relative to the location
     */
    public record Repository(Location location, String path, String password) {
        /** Returns its name for restic. */
        public String url() {
            String place = location.address().replaceFirst("/+$", "") + "/" + path;
            return location.isFolder()
                    ? place
                    : "s3:" + location.endpoint().replaceFirst("/+$", "") + place.substring("s3:/".length());
        }

        @Override
        public String toString() {
            return url();
        }
    }

    /**
     * What to save of a volume. Paths are relative to it.
     *
     * @param only empty for the whole volume
     * @param prepared whether a command writes {@code only}, so that the whole volume is saved if none has run
     * @param elsewhere whether {@code only} may be meant for another volume of the same app
     * @param pause the longest pause of its tasks; zero forbids one
     * @param timeout of each command in a task
     * @param dumpOnly whether the whole volume is of no use, so that the backup fails if no command has run
     */
    public record Rules(
            List<String> only,
            List<String> exclude,
            boolean prepared,
            boolean elsewhere,
            Duration pause,
            Duration timeout,
            boolean dumpOnly) {}

    /**
     * Keeps so many of the newest backups, and the last one of so many days that have one.
     *
     * @param readBack the number of a further one to keep, which was read back last; 0 for none
     */
    public record Keep(int newest, int days, long readBack) {
        public Keep(int newest, int days) {
            this(newest, days, 0);
        }
    }

    /**
     * {@code /volumes/backup}: a session whose output is {@link Taken}.
     *
     * @param earlier the repositories of the clusters that this is a copy of, whose numbers its first backup continues
     */
    public record Take(
            String framework, String id, Repository repository, Rules rules, Keep keep, List<Repository> earlier) {}

    /**
     * A good backup.
     *
     * @param number counts the backups of a repository, and gives their order whatever the clocks say
     * @param bytes the size of its files
     */
    public record Snapshot(long number, Instant time, long bytes) {}

    /** @param warning what has failed although the backup is good; may be empty */
    public record Taken(Snapshot snapshot, Duration paused, String warning) {}

    /**
     * The backups of a volume, newest first.
     *
     * @param damaged the numbers of those in a repository with damage; only the masters know them
     */
    public record Snapshots(List<Snapshot> snapshots, List<Long> damaged) {
        public Snapshots(List<Snapshot> snapshots) {
            this(snapshots, List.of());
        }
    }

    /**
     * {@code /volumes/read-back}: a session whose output is {@link Finding}.
     *
     * @param number of a backup that the repository must have, unless it has a later one
     */
    public record ReadBack(Repository repository, long number) {}

    /** @param damage empty if all backups of the repository are intact */
    public record Finding(String damage) {}

    /**
     * {@code /volumes/restore}: as {@link VolumeCalls.Write}, with a backup in place of the input.
     *
     * @param mark whether the volume gets the empty file {@link #MARK}, which its user deletes
     */
    public record Restore(VolumeCalls.Write write, Repository repository, long number, boolean mark) {
        public static final String MARK = "slipway-restored";
    }

    /**
     * The response of {@code /volumes/check} to a {@link Location}.
     *
     * @param obstacle why the agent cannot take backups; empty if it can
     */
    public record Ability(String obstacle) {}
}
