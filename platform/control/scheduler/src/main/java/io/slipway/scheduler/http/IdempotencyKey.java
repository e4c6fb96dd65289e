package io.slipway.scheduler.http;

import io.slipway.http.HttpRequest;
import io.slipway.marathonapi.ApiError;
import io.slipway.runtime.files.Sha256;
import io.slipway.scheduler.deployment.Answered;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The header with which a client safely repeats a request that got no response.
 *
 * @see <a href="https://datatracker.ietf.org/doc/draft-ietf-httpapi-idempotency-key-header/">The Idempotency-Key HTTP
 *     header field</a>
 */
final class IdempotencyKey {
    private static final String FIELD = "Idempotency-Key";
    private static final int LENGTH_MAX = 128;

    private IdempotencyKey() {}

    /** @return null without the header */
    static Answered.@Nullable Request of(HttpRequest request) {
        String key = request.headers().first(FIELD).map(String::trim).orElse("");
        if (key.isEmpty()) {
            return null;
        }
        if (key.length() > LENGTH_MAX) {
            throw new ApiError(
                    400,
                    FIELD + " has " + key.length() + " characters, expected " + LENGTH_MAX + " at most, like a UUID");
        }
        return new Answered.Request(key, digest(request));
    }

    private static String digest(HttpRequest request) {
        MessageDigest digest = Sha256.digest();
        String line = request.method() + " " + request.path() + " "
                + new TreeMap<>(request.query().values()) + "\n";
        digest.update(line.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(digest.digest(request.body()), 0, 16);
    }
}
