package io.slipway.folders.ledger;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;

/**
 * Identifies a folder of files.
 *
 * @param path all its objects are at or below it
 */
public record FolderId(String path, String name) {
    /** @throws ApiError 400 unless both are valid */
    public static FolderId of(String path, String name) {
        if (path.length() > 1024 || !path.matches("/|(/[a-z0-9][a-z0-9.-]*+)++")) {
            throw ApiError.badRequest("path '" + path + "': expected that of a group, such as /shop/staging");
        }
        if (!name.matches("[a-z0-9][a-z0-9.-]{0,62}")) {
            throw ApiError.badRequest(
                    "name '" + name + "': expected up to 63 lower-case letters, digits, dots and hyphens");
        }
        return new FolderId(path, name);
    }

    /** Its path. */
    public PathId group() {
        return PathId.absolute(path);
    }

    @Override
    public String toString() {
        return "the folder '" + name + "' of " + path;
    }
}
