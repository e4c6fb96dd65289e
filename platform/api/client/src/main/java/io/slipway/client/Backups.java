package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.http.Headers;
import java.math.BigDecimal;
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

    /** The schedule, the last good backup, and the failure of the last run. */
    public Json status() {
        return api.get(PATH);
    }

    /** Sets the given fields of the schedule, after the leader has tried its location. Returns the {@link #status}. */
    public Json schedule(Json change) {
        return api.send("PATCH", PATH + "/schedule", change);
    }

    /** Removes the schedule and leaves the files. Returns the {@link #status}. */
    public Json switchOff() {
        return api.send("DELETE", PATH + "/schedule", Json.MISSING);
    }

    /** Starts a backup. It has ended when {@code runs} of the {@link #status} has reached the returned number. */
    public long start() {
        return api.send("POST", PATH, Json.object()).get("run").number(0);
    }

    /**
     * Starts to read all backups back. It has ended when {@code readBack.served} of the {@link #status} has reached the
     * returned number, and no volume is {@link DataVolume#readingBack}.
     */
    public long readBack() {
        return api.send("POST", PATH + "/read-back", Json.object()).get("run").number(0);
    }

    /** The backups at the location of the schedule, newest first. */
    public List<Json> list() {
        return api.get(PATH + "/files").get("backups").items();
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
                Json.object().with("key", key).with("files", Base64.getEncoder().encodeToString(files)));
    }

    /** Everything that has data, with its last good backup. */
    public record Data(Json json) {
        /** Whether the schedule covers volumes. */
        public boolean volumesOn() {
            return json.get("volumesOn").flag(false);
        }

        /** The highest result of {@link Backups#start} whose backups of volumes have ended. */
        public long completedRun() {
            return json.get("completedRun").number(0);
        }

        /** The time of the last good backup of the masters' state. */
        public Optional<String> clusterBackup() {
            return json.get("clusterBackup").text();
        }

        /** When their backups were last read back and found intact. */
        public Optional<String> clusterReadBack() {
            return json.get("clusterReadBack").text();
        }

        public List<DataVolume> volumes() {
            return json.get("volumes").items().stream().map(DataVolume::new).toList();
        }
    }

    /** A volume, or the backups of one that was removed. */
    public record DataVolume(Json json) {
        /** Its identity over moves, renames and restores. */
        public String origin() {
            return json.get("origin").text("");
        }

        /** Its present id; empty if it was removed. */
        public String id() {
            return json.get("id").text("");
        }

        public String app() {
            return json.get("app").text("");
        }

        /** The name of a shared volume, or else its app. */
        public String name() {
            return json.get("name").text("");
        }

        public String path() {
            return json.get("path").text("");
        }

        public String agentId() {
            return json.get("agentId").text("");
        }

        public String host() {
            return json.get("host").text("");
        }

        /** {@code present}, {@code lost}, {@code removed}, {@code host-path} or {@code external}. */
        public String state() {
            return json.get("state").text("");
        }

        /** What has failed, or why it gets no backups; may be empty. */
        public String note() {
            return json.get("note").text("");
        }

        public Optional<Long> instance() {
            return json.get("instance").number().map(BigDecimal::longValue);
        }

        /** Whether a backup waits or runs. */
        public boolean pending() {
            return json.get("pending").flag(false);
        }

        /** Whether the last attempt has left no backup. */
        public boolean failed() {
            return json.get("failed").flag(false);
        }

        /** Whether the schedule leaves it out, because it is lost or for the reason in its {@link #note}. */
        public boolean skipped() {
            return json.get("skipped").flag(false);
        }

        /** When its backups were last read back and found intact. */
        public Optional<String> readBack() {
            return json.get("readBack").text();
        }

        /** Whether a read-back that was asked for waits or runs. */
        public boolean readingBack() {
            return json.get("readingBack").flag(false);
        }

        /** Whether the last read-back has failed or found damage, as its {@link #note} says. */
        public boolean unread() {
            return json.get("unread").flag(false);
        }

        /** Its name, with the instance and the path if it belongs to one. */
        public String title() {
            return name()
                    + instance()
                            .map(index -> " (instance " + index + ", " + path() + ")")
                            .orElse("");
        }

        public Optional<Snapshot> last() {
            return Optional.of(json.get("last")).filter(Json::isObject).map(Snapshot::new);
        }
    }

    /** A good backup of a volume. */
    public record Snapshot(Json json) {
        /** A later backup has a higher number. */
        public long number() {
            return json.get("number").number(0);
        }

        public String time() {
            return json.get("time").text("");
        }

        public long bytes() {
            return json.get("bytes").number(0);
        }

        /** Whether its repository has damage, so that a restore from it may fail. */
        public boolean damaged() {
            return json.get("damaged").flag(false);
        }
    }

    /** @param path of an app, a pod or a group; {@code /} for all that the caller sees */
    public Data data(String path) {
        return new Data(api.get(PATH + "/data?app=" + Paths.value(path)));
    }

    /** Sets whether the schedule covers volumes, and returns a sentence for each node that cannot back them up. */
    public List<String> coverVolumes(boolean on) {
        return api.send("PUT", PATH + "/data/schedule", Json.object().with("volumes", on))
                .get("obstacles")
                .texts();
    }

    /** The backups of a volume that the location has, newest first. */
    public List<Snapshot> snapshots(DataVolume volume) {
        Json all = api.get(PATH + "/data/snapshots" + query(volume));
        return all.get("snapshots").items().stream()
                .map(one -> all.get("damaged").items().contains(one.get("number")) ? one.with("damaged", true) : one)
                .map(Snapshot::new)
                .toList();
    }

    /** For admins: the {@code repository} and {@code password} with which restic opens the backups of a volume. */
    public Json password(DataVolume volume) {
        return api.send("POST", PATH + "/data/password" + query(volume), Json.object());
    }

    private static String query(DataVolume volume) {
        return "?app=" + Paths.value(volume.app()) + "&origin=" + Paths.value(volume.origin());
    }
}
