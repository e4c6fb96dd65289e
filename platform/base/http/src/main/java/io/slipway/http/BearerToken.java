package io.slipway.http;

import io.slipway.runtime.files.Sha256;
import java.security.MessageDigest;
import java.util.List;

/**
 * A secret that clients send as {@code Authorization: Bearer} (RFC 6750 section 2.1). Comparisons take constant time,
 * and {@link #toString} does not contain the secret.
 */
public final class BearerToken {
    private static final String FIELD = "Authorization";
    private static final String SCHEME = "Bearer ";

    private final String text;

    /** @throws IllegalArgumentException if {@code text} is empty or invalid in a header field */
    public BearerToken(String text) {
        if (text.isEmpty() || !text.chars().allMatch(c -> c > 0x20 && c < 0x7F)) {
            throw new IllegalArgumentException("expected visible ASCII characters without spaces");
        }
        this.text = text;
    }

    /** The result of checking the headers of a request. */
    public enum Shown {
        /** The headers have this token. */
        RIGHT,
        /** The headers have another token. */
        WRONG,
        /** The headers have no token. */
        NONE
    }

    /** Checks the headers of a request for this token. */
    public Shown shownIn(Headers headers) {
        List<String> fields = headers.all(FIELD);
        if (fields.size() != 1 || !fields.get(0).regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return Shown.NONE;
        }
        return isSameAs(fields.get(0).substring(SCHEME.length()).trim()) ? Shown.RIGHT : Shown.WRONG;
    }

    /** Whether {@code shown} is this token; takes constant time. */
    public boolean isSameAs(String shown) {
        return MessageDigest.isEqual(digest(text), digest(shown));
    }

    /** Adds the token to the headers. */
    public Headers addTo(Headers headers) {
        return headers.with(FIELD, SCHEME + text);
    }

    /** Compares digests, so that not even the token's length can be measured. */
    private static byte[] digest(String text) {
        return Sha256.bytes(text);
    }

    @Override
    public String toString() {
        return "(secret)";
    }
}
