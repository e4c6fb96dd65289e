package io.slipway.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.OmitEmpty;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Which folder of files each object comes from: {@code /slipway/v1/folders}. Thread-safe. */
public final class Folders {
    private static final String PATH = "/slipway/v1/folders";
    private static final int OUTAGE_RETRIES = 4;

    private final ApiClient api;

    Folders(ApiClient api) {
        this.api = api;
    }

    /**
     * A folder that was applied.
     *
     * @param path all its objects are at or below it
     * @param isUnfinished whether the last run goes on or has failed, so that its commit is not live
     * @param left what the removal of a preview waits for
     */
    public record Folder(
            String name,
            String path,
            Stamp applied,
            @JsonProperty("unfinished") boolean isUnfinished,
            Optional<Preview> preview,
            List<String> left,
            List<Item> objects)
            implements JsonRecord {
        /** Returns the commit that was last applied. */
        public Optional<String> commit() {
            return applied.commit;
        }

        /** Returns when it is removed; empty unless it is a preview. */
        public Optional<Instant> expires() {
            return preview.map(Preview::expires);
        }

        /** Returns whether it is a preview whose removal has begun. */
        public boolean isRemoving() {
            return preview.filter(Preview::removing).isPresent();
        }
    }

    /**
     * Who has applied something, when, and from where.
     *
     * @param user empty on a cluster without logins
     */
    public record Stamp(
            Instant time,
            String user,
            Optional<String> commit,
            Optional<String> buildUrl,
            Optional<String> repository) {}

    /**
     * The end and the limits of a preview.
     *
     * @param mem in MiB
     */
    public record Preview(
            Instant expires,
            double cpus,
            double mem,
            boolean removing,
            @OmitEmpty boolean apart) {}

    /**
     * An object of a folder.
     *
     * @param kind such as {@code app} or {@code secret}
     * @param file relative to the folder
     * @param digest of its description when that was applied; empty while it has never been
     * @param created whether applying a folder has created it
     * @param state {@code applying}, {@code applied}, {@code changed} by hand, {@code removed} or {@code unchecked}
     */
    public record Item(
            String kind,
            String id,
            String file,
            String digest,
            boolean created,
            Map<String, String> notes,
            Stamp applied,
            String state)
            implements JsonRecord {
        /** Returns the commit that has last changed it. */
        public Optional<String> commit() {
            return applied.commit;
        }
    }

    /** The folders that the caller sees. */
    public record Listing(List<Folder> folders) {}

    /**
     * The request that records what is applied. Objects that it does not name stay.
     *
     * @param repository that of the build which applies the folder
     * @param preview makes the folder a preview, or renews it
     * @param takeOver whether objects of other folders move to this one
     * @param unfinished whether the run has more to do
     */
    public record FolderChange(
            Optional<String> commit,
            Optional<String> buildUrl,
            Optional<String> repository,
            Optional<Terms> preview,
            List<Claim> objects,
            List<Key> drop,
            boolean takeOver,
            boolean unfinished)
            implements JsonRecord {}

    /**
     * The limits of a preview.
     *
     * @param seconds from now until it ends
     * @param max the most previews of folders with this name in the same top-level path
     */
    public record Terms(long seconds, double cpus, double mem, int max) {}

    /**
     * An object that is or has been applied.
     *
     * @param digest empty to claim the object before it is applied
     */
    public record Claim(
            String kind,
            String id,
            String file,
            Optional<String> digest,
            @OmitEmpty boolean created,
            @OmitEmpty Map<String, String> notes) {}

    /** The name of an object. */
    public record Key(String kind, String id) {}

    /**
     * The folders with objects at or below a path, with those objects.
     *
     * @param check whether the masters find out which objects were changed since they were applied
     */
    public List<Folder> list(String path, boolean check) {
        return api.get(PATH + "?path=" + Paths.value(path) + "&check=" + check, Listing.class)
                .folders();
    }

    /** Records objects of a folder, and renews a preview. */
    public void record(String path, String name, FolderChange change, boolean dryRun) {
        repeated("PATCH", address(path, name, "") + "&dryRun=" + dryRun, change.json());
    }

    /** Drops the records of a folder. Its objects stay. */
    public void forget(String path, String name) {
        repeated("DELETE", address(path, name, ""), Json.MISSING);
    }

    /** Begins to remove a preview with all at its path. It is listed until that is done. */
    public void removePreview(Folder folder) {
        repeated("DELETE", address(folder.path(), folder.name(), "/preview"), Json.MISSING);
    }

    private void repeated(String method, String path, Json body) {
        api.changeThroughFailover(method, path, body, OUTAGE_RETRIES);
    }

    private static String address(String path, String name, String part) {
        return PATH + "/" + Paths.segment(name) + part + "?path=" + Paths.value(path);
    }
}
