package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.OmitEmpty;
import io.slipway.http.Headers;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Scheduled, encrypted backups: {@code /system/v1/backups}. Thread-safe. */
public final class Backups {
    private static final String PATH = "/system/v1/backups";

    private final ApiClient api;

    Backups(ApiClient api) {
        this.api = api;
    }

    /**
     * The schedule and its runs. It has no secrets.
     *
     * @param runs how many have ended
     * @param installer {@code included} or {@code missing}; empty if no installer manages the cluster
     */
    public record Status(
            Optional<Schedule> schedule,
            boolean paused,
            boolean running,
            long runs,
            Optional<Instant> next,
            Optional<File> last,
            Optional<Failure> failure,
            Optional<String> installer,
            ReadBack readBack)
            implements JsonRecord {}

    /** When backups are taken, where they go, and how long they stay. */
    public record Schedule(
            String to,
            String s3Endpoint,
            String s3Region,
            String key,
            String series,
            String cron,
            String zone,
            int keep,
            int keepDays,
            String readBack) {}

    /**
     * A change of the schedule. What it leaves out stays as it is.
     *
     * @param key the public half, in hexadecimal
     * @param readBack a duration such as {@code 7d}, or {@code never}
     */
    public record ScheduleChange(
            Optional<String> to,
            Optional<String> key,
            Optional<String> cron,
            Optional<String> zone,
            Optional<Integer> keep,
            Optional<Integer> keepDays,
            Optional<String> s3Endpoint,
            Optional<String> s3Region,
            Optional<String> s3Credentials,
            Optional<String> s3Ca,
            Optional<String> readBack)
            implements JsonRecord {
        /** Leaves out the credentials. */
        @Override
        public String toString() {
            return "a change of the backup schedule";
        }
    }

    /**
     * A backup of the masters' state.
     *
     * @param series the same for all backups of a cluster
     * @param key the id of its key
     */
    public record File(String name, Instant time, String series, String key, long bytes) implements JsonRecord {}

    /** The backups at the location of the schedule. */
    public record Listing(List<File> backups) {}

    /**
     * Why the last run has failed.
     *
     * @param since the first failure in a row
     * @param retry false if the backup is good, and only old ones could not be deleted
     */
    public record Failure(Instant since, Instant time, String message, boolean retry) {}

    /**
     * The checks of the stored files.
     *
     * @param requested how many a user has asked for
     * @param served the value of that when the last one began
     * @param time when one has last found an intact backup
     * @param damaged the names of the files that it has found damaged
     * @param damage what it has found that no later backup has made up for; may be empty
     * @param failure why the last one could not read the files; may be empty
     */
    public record ReadBack(
            long requested,
            long served,
            Optional<Instant> tried,
            Optional<Instant> time,
            List<String> damaged,
            String damage,
            String failure) {}

    /** The number of a backup or a read-back that was asked for. */
    public record Requested(long run) {}

    /** The installer's encrypted files, in Base64, with the id of their key. */
    public record InstallerFiles(String key, String files) implements JsonRecord {}

    /** The schedule, the last good backup, and the failure of the last run. */
    public Status status() {
        return api.get(PATH, Status.class);
    }

    /**
     * Sets the given fields of the schedule, after the leader has tried its location. Returns the {@link #status}.
     */
    public Status schedule(ScheduleChange change) {
        return api.send("PATCH", PATH + "/schedule", change.json(), Status.class);
    }

    /** Removes the schedule and leaves the files. Returns the {@link #status}. */
    public Status switchOff() {
        return api.send("DELETE", PATH + "/schedule", Json.MISSING, Status.class);
    }

    /** Starts a backup. It has ended when {@code runs} of the {@link #status} has reached the returned number. */
    public long start() {
        return api.send("POST", PATH, Json.object(), Requested.class).run();
    }

    /**
     * Starts to read all backups back. It has ended when {@code readBack.served} of the {@link #status} has reached the
     * returned number, and no volume is {@link DataVolume#readingBack}.
     */
    public long readBack() {
        return api.send("POST", PATH + "/read-back", Json.object(), Requested.class)
                .run();
    }

    /** The backups at the location of the schedule, newest first. */
    public List<File> list() {
        return api.get(PATH + "/files", Listing.class).backups();
    }

    /** The encrypted content of one of them. */
    public byte[] download(String name) {
        return api.call(ApiClient.request("GET", PATH + "/files/" + Paths.segment(name), Headers.NONE, new byte[0]))
                .body();
    }

    /**
     * For the installer: stores its encrypted files, which become part of each backup.
     *
     * @param key the id of their key; empty, without files, to say only that an installer manages the cluster
     */
    public void keepInstallerFiles(String key, byte[] files) {
        api.send(
                "PUT",
                PATH + "/installer",
                new InstallerFiles(key, Base64.getEncoder().encodeToString(files)).json());
    }

    /**
     * Everything that has data, with its last good backup.
     *
     * @param volumesOn whether the schedule covers volumes now
     * @param completedRun the highest result of {@link Backups#start} whose backups of volumes have ended
     * @param clusterBackup the time of the last good backup of the masters' state
     * @param clusterReadBack when their backups were last read back and found intact
     */
    public record Data(
            boolean volumesOn,
            long completedRun,
            Optional<Instant> clusterBackup,
            Optional<Instant> clusterReadBack,
            List<DataVolume> volumes)
            implements JsonRecord {}

    /**
     * A volume, or the backups of one that was removed.
     *
     * @param origin its identity over moves, renames and restores
     * @param id empty, like the node, for a volume that was removed
     * @param name the name of a shared volume, or else its app
     * @param state {@code present}, "lost", {@code removed}, {@code host-path} or {@code external}
     * @param pending whether a backup waits or runs
     * @param failed whether the last attempt has left no backup
     * @param skipped whether the schedule leaves it out, because it is lost or for the reason in the note
     * @param note what has failed, or why it gets no backups; may be empty
     * @param readBack when its backups were last read back and found intact
     * @param readingBack whether a read-back that a user has asked for waits or runs
     * @param unread whether the last read-back has failed or found damage
     * @param ownBackups whether its package keeps backups itself
     * @param excluded whether its definition says that it needs no backups; masters of the previous release
     *     do not tell
     */
    public record DataVolume(
            String origin,
            String id,
            String app,
            String name,
            Optional<Long> instance,
            String path,
            String state,
            String agentId,
            String host,
            Optional<Snapshot> last,
            boolean pending,
            boolean failed,
            boolean skipped,
            String note,
            Optional<Instant> readBack,
            boolean readingBack,
            boolean unread,
            boolean ownBackups,
            Optional<Boolean> excluded)
            implements JsonRecord {
        /** Returns its name, with the instance and the path if it belongs to one. */
        public String title() {
            return name
                    + instance.map(index -> " (instance " + index + ", " + path + ")")
                            .orElse("");
        }
    }

    /**
     * A good backup of a volume.
     *
     * @param number a later backup has a higher one
     * @param damaged whether its repository has damage, so that a restore may fail; only {@link Backups#snapshots}
     *     sets it
     */
    public record Snapshot(
            long number,
            Instant time,
            long bytes,
            @OmitEmpty boolean damaged) implements JsonRecord {}

    /** The backups of a volume, and the numbers of those in a repository with damage. */
    public record Snapshots(List<Snapshot> snapshots, List<Long> damaged) {}

    /** Whether the schedule is to cover volumes. */
    public record Coverage(Boolean volumes) implements JsonRecord {}

    /** A sentence for each node that cannot back up volumes. */
    public record UnableNodes(List<String> obstacles) {}

    /** What restic needs to open the backups of a volume. */
    public record ResticAccess(String repository, String password) implements JsonRecord {}

    /** @param path of an app, a pod or a group; {@code /} for all that the caller sees */
    public Data data(String path) {
        return api.get(PATH + "/data?app=" + Paths.value(path), Data.class);
    }

    /** Sets whether the schedule covers volumes, and returns a sentence for each node that cannot back them up. */
    public List<String> coverVolumes(boolean on) {
        return api.send("PUT", PATH + "/data/schedule", new Coverage(on).json(), UnableNodes.class)
                .obstacles();
    }

    /** The backups of a volume that the location has, newest first. */
    public List<Snapshot> snapshots(DataVolume volume) {
        Snapshots all = api.get(PATH + "/data/snapshots" + query(volume), Snapshots.class);
        return all.snapshots().stream()
                .map(one -> new Snapshot(
                        one.number(), one.time(), one.bytes(), all.damaged().contains(one.number())))
                .toList();
    }

    /** For admins: what restic needs to open the backups of a volume. */
    public ResticAccess password(DataVolume volume) {
        return api.send("POST", PATH + "/data/password" + query(volume), Json.object(), ResticAccess.class);
    }

    private static String query(DataVolume volume) {
        return "?app=" + Paths.value(volume.app()) + "&origin=" + Paths.value(volume.origin());
    }
}
