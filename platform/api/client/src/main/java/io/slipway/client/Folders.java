package io.slipway.client;

import io.slipway.client.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Which folder of files each object comes from: {@code /slipway/v1/folders}. Thread-safe. */
public final class Folders {
    private static final String PATH = "/slipway/v1/folders";
    private static final int OUTAGE_RETRIES = 4;

    private final ApiClient api;

    Folders(ApiClient api) {
        this.api = api;
    }

    /** A folder that was applied. */
    public record Folder(Json json) {
        public String name() {
            return json.get("name").text("");
        }

        /** All its objects are at or below it. */
        public String path() {
            return json.get("path").text("");
        }

        /** When it was last applied. */
        public Instant applied() {
            return Instant.parse(json.at("applied", "time").text(Instant.EPOCH.toString()));
        }

        /** The commit that was last applied. */
        public Optional<String> commit() {
            return json.at("applied", "commit").text();
        }

        /** Whether the last run goes on or has failed, so that its commit is not live. */
        public boolean isUnfinished() {
            return json.get("unfinished").flag(false);
        }

        /** Empty unless it is a preview. */
        public Optional<Instant> expires() {
            return json.at("preview", "expires").text().map(Instant::parse);
        }

        /** Whether it is a preview whose removal has begun. */
        public boolean isRemoving() {
            return json.at("preview", "removing").flag(false);
        }

        /** What that removal waits for. */
        public List<String> left() {
            return json.get("left").texts();
        }

        public List<Item> objects() {
            return json.get("objects").items().stream().map(Item::new).toList();
        }
    }

    /** An object of a folder. */
    public record Item(Json json) {
        /** Such as {@code app} or {@code secret}. */
        public String kind() {
            return json.get("kind").text("");
        }

        public String id() {
            return json.get("id").text("");
        }

        /** Relative to the folder. */
        public String file() {
            return json.get("file").text("");
        }

        /** Of its description when that was applied; empty while it has never been. */
        public String digest() {
            return json.get("digest").text("");
        }

        /** Whether applying a folder has created it. */
        public boolean created() {
            return json.get("created").flag(false);
        }

        /** What was recorded with it, as an object of texts. */
        public Json notes() {
            return json.get("notes");
        }

        /** The commit that has last changed it. */
        public Optional<String> commit() {
            return json.at("applied", "commit").text();
        }

        /** {@code applying}, {@code applied}, {@code changed} by hand, {@code removed} or {@code unchecked}. */
        public String state() {
            return json.get("state").text("");
        }
    }

    /**
     * The folders with objects at or below a path, with those objects.
     *
     * @param check whether the masters find out which objects were changed since they were applied
     */
    public List<Folder> list(String path, boolean check) {
        return api.get(PATH + "?path=" + Paths.value(path) + "&check=" + check).get("folders").items().stream()
                .map(Folder::new)
                .toList();
    }

    /**
     * Records objects of a folder, and renews a preview.
     *
     * @param change a {@code FolderChange} of the OpenAPI description
     */
    public void record(String path, String name, Json change, boolean dryRun) {
        repeated("PATCH", address(path, name, "") + "&dryRun=" + dryRun, change);
    }

    /** Drops the records of a folder. Its objects stay. */
    public void forget(Folder folder) {
        repeated("DELETE", address(folder.path(), folder.name(), ""), Json.MISSING);
    }

    /** Begins to remove a preview with all at its path. It is listed until that is done. */
    public void removePreview(Folder folder) {
        repeated("DELETE", address(folder.path(), folder.name(), "/preview"), Json.MISSING);
    }

    private void repeated(String method, String path, Json body) {
        AtomicInteger left = new AtomicInteger(OUTAGE_RETRIES);
        Json unused = api.change(method, path, body, () -> left.getAndDecrement() > 0);
    }

    private static String address(String path, String name, String part) {
        return PATH + "/" + Paths.segment(name) + part + "?path=" + Paths.value(path);
    }
}
