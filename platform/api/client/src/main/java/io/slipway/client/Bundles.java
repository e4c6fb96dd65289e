package io.slipway.client;

import io.slipway.client.json.JsonRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Imported bundles: packages with all their files. To import one, send its manifest with {@link #missing}, then the
 * missing files with {@link #send}, and add {@code bundle:<id>} as a repository. Thread-safe.
 */
public final class Bundles {
    private static final String PATH = "/package/bundles";

    private final ApiClient api;

    Bundles(ApiClient api) {
        this.api = api;
    }

    /**
     * An imported bundle. Without its manifest, a master only knows the first three fields.
     *
     * @param masters the state of the copy on each master
     */
    public record Bundle(
            String name,
            String id,
            Map<String, String> masters,
            Optional<Integer> files,
            Optional<Long> bytes,
            List<String> runtimes,
            List<Content> packages)
            implements JsonRecord {}

    /** A package in a bundle. */
    public record Content(String name, String version) {}

    /** All imported bundles. */
    public record Listing(List<Bundle> bundles) {}

    /** What the masters lack of a bundle. */
    public record Check(String id, List<MissingFile> missing, long missingBytes) {}

    /** A file that has not arrived completely. */
    public record MissingFile(String sha256, long received) {}

    /** How many bytes of a file have arrived. */
    public record Received(long received) {}

    /**
     * Checks a manifest and the space on the masters' disk. Changes nothing.
     *
     * @return the SHA-256 of the missing files, also of the manifest, with the number of bytes that have arrived
     */
    public Map<String, Long> missing(byte[] manifest) {
        Check check = ApiClient.decode(api.sendBytes("POST", PATH, "application/json", manifest), Check.class, PATH);
        Map<String, Long> missing = new LinkedHashMap<>();
        check.missing().forEach(file -> missing.put(file.sha256(), file.received()));
        return missing;
    }

    /**
     * Sends the next part of a file.
     *
     * @param offset the position of the part
     * @param size the size of the whole file
     * @return the position at which to continue
     */
    public long send(String sha256, long offset, long size, byte[] part) {
        String path = "/package/files/" + sha256 + "?offset=" + offset + "&size=" + size;
        return ApiClient.decode(api.sendBytes("PUT", path, "application/octet-stream", part), Received.class, path)
                .received();
    }

    /** The imported bundles with their packages, size, and the state of the copy on each master. */
    public List<Bundle> list() {
        return api.get(PATH, Listing.class).bundles();
    }
}
