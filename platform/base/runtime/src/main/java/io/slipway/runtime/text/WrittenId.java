package io.slipway.runtime.text;

import java.util.Optional;

/** The id of an app, a pod or a group as a user has written it. */
public final class WrittenId {
    private WrittenId() {}

    /** The error for an id with an empty part, which would be read as that of another app or group. */
    public static Optional<String> emptyPart(String written) {
        return Optional.of(written)
                .filter(id -> !id.equals("/") && (id.isEmpty() || id.endsWith("/") || id.contains("//")))
                .map(id -> "'" + id + "' has an empty part; is a variable empty?");
    }
}
