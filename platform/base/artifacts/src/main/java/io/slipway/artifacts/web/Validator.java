package io.slipway.artifacts.web;

import java.net.http.HttpHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a version of a file on a server (RFC 9110 section 8.8).
 *
 * @param etag null if there is none
 * @param lastModified null if there is none
 */
public record Validator(@Nullable String etag, @Nullable String lastModified) {
    /** No version information. */
    public static final Validator NONE = new Validator(null, null);

    static Validator of(HttpHeaders headers) {
        return new Validator(
                headers.firstValue("ETag").orElse(null),
                headers.firstValue("Last-Modified").orElse(null));
    }

    boolean isNone() {
        return etag == null && lastModified == null;
    }

    /** The value for {@code If-Range}, which requires a strong tag or a date; null if there is neither. */
    @Nullable
    String strong() {
        return etag != null && !etag.startsWith("W/") ? etag : lastModified;
    }
}
