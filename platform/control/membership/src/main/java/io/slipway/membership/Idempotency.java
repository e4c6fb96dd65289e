package io.slipway.membership;

import io.slipway.http.HttpRequest;
import io.slipway.runtime.id.Ids;
import java.util.regex.Pattern;

/**
 * Which requests can be sent again when no response came, without anything being done twice: reads, changes of apps,
 * pods and groups, and new releases. The scheduler recognises a repeated change by its key and gives the same answer
 * again. The key is the client's own, or the first master that gets the request adds one.
 */
final class Idempotency {
    /** The header with the key, which clients can send too. */
    static final String KEY = "Idempotency-Key";

    private static final Pattern CHANGES_WITH_KEY =
            Pattern.compile("(/service/marathon)?(/v2/(apps|groups)(/.*)?|/v2/pods(/[^:]*)?|/slipway/v1/releases)");
    private static final Pattern TASKS = Pattern.compile(".*/tasks(/[^/]*)?");

    private Idempotency() {}

    /** The request with a key, if it is a change that the scheduler recognises by one. */
    static HttpRequest withKey(HttpRequest request, Ids ids) {
        return RequestKind.isRead(request) || !supportsKey(request.path()) || hasKey(request)
                ? request
                : request.withHeaders(request.headers().with(KEY, ids.hex(16)));
    }

    /** Whether the request can be sent again. */
    static boolean isRepeatable(HttpRequest request) {
        return RequestKind.isRead(request) || (supportsKey(request.path()) && hasKey(request));
    }

    private static boolean supportsKey(String path) {
        return CHANGES_WITH_KEY.matcher(path).matches() && !TASKS.matcher(path).matches();
    }

    private static boolean hasKey(HttpRequest request) {
        return request.headers().first(KEY).filter(key -> !key.isBlank()).isPresent();
    }
}
