package io.slipway.membership;

import io.slipway.http.HttpRequest;
import io.slipway.http.RecordIo;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.PathTable;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;

/** What forwarding depends on, besides the rule for the path. */
final class RequestKind {
    private static final Pattern SCHEDULER_API = Pattern.compile("/mesos(/master)?/api/v1/scheduler");

    private static final Pattern OPERATOR_API = Pattern.compile("/mesos(/master)?/api/v1");

    /** The operator's call {@code SUBSCRIBE} in protobuf: field 1, the type, is 18. It has no other fields. */
    private static final byte[] SUBSCRIBE = {0x08, 18};

    private static final int MAX_SUBSCRIBE_BYTES = 256;

    private RequestKind() {}

    /** What a follower does with it. A stream cannot be forwarded, and the operator's has the path of other calls. */
    static Follower rule(PathTable paths, HttpRequest request) {
        boolean stream = OPERATOR_API.matcher(request.path()).matches()
                ? isSubscription(request.body())
                : isOutputOfTask(request);
        return stream ? Follower.REDIRECT : paths.follower(request);
    }

    /** The output of a command in a task, or a log that is followed. */
    private static boolean isOutputOfTask(HttpRequest request) {
        String accept = request.headers().first("Accept").orElse("");
        return accept.contains(RecordIo.MEDIA_TYPE)
                ? request.path().startsWith("/agent/")
                        && !request.headers().all("Content-Type").contains(RecordIo.MEDIA_TYPE)
                : accept.contains("text/event-stream")
                        && request.path().contains("/logs/v2/")
                        && request.path().startsWith("/system/v1/");
    }

    private static boolean isSubscription(byte[] body) {
        try {
            return Arrays.equals(body, SUBSCRIBE)
                    || (body.length <= MAX_SUBSCRIBE_BYTES
                            && Json.parse(body).path("type").asText().equals("SUBSCRIBE"));
        } catch (JsonException e) {
            return false;
        }
    }

    /** Whether it is a call of a framework to its master. */
    static boolean isSchedulerCall(HttpRequest request) {
        return SCHEDULER_API.matcher(request.path()).matches();
    }

    /** Whether it only reads, so that it can be sent any number of times. */
    static boolean isRead(HttpRequest request) {
        return request.method().equals("GET") || request.method().equals("HEAD");
    }

    /** Whether the client accepts a stale response (RFC 9111 section 5.2.1.2). */
    static boolean acceptsStale(HttpRequest request) {
        return request.headers().all("Cache-Control").stream()
                .anyMatch(value -> value.toLowerCase(Locale.ROOT).contains("max-stale"));
    }
}
