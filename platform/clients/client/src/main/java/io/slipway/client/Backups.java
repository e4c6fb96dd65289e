package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.http.Headers;
import java.util.Base64;
import java.util.List;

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
}
