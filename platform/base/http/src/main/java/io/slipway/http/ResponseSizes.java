package io.slipway.http;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers which requests have large responses, to estimate the size of the next one. Requests are equal if they have
 * the same path and parameter names, whatever the values. Thread-safe.
 */
final class ResponseSizes {
    /** Smaller responses are not remembered. */
    static final int LONG_BYTES = 64 * 1024;

    /** The typical size of a list in a large cluster. */
    static final int LIST_BYTES = 6_000_000;

    /** The last segments of the paths of lists. These are assumed to be large until the first response. */
    private static final Set<String> LISTS =
            Set.of("apps", "groups", "tasks", "state", "state.json", "state-summary", "slaves", "queue");

    /** Limits memory; only a few kinds of requests have large responses. */
    private static final int QUESTIONS_MAX = 500;

    private final Map<String, Integer> bytes = new ConcurrentHashMap<>();

    /** The expected size of the response; 0 if it is small. */
    int expected(HttpRequest request) {
        boolean list = isList(request.path());
        if (!reads(request) || (!list && bytes.isEmpty())) {
            return 0;
        }
        return bytes.getOrDefault(question(request), list ? LIST_BYTES : 0);
    }

    void answered(HttpRequest request, HttpResponse answer) {
        if (!reads(request) || !(answer instanceof HttpResponse.Full full)) {
            return;
        }
        boolean isLong = full.body().length >= LONG_BYTES;
        if (isLong || isList(request.path())) {
            if (bytes.size() >= QUESTIONS_MAX) {
                bytes.clear();
            }
            bytes.put(question(request), isLong ? full.body().length : 0);
        } else if (!bytes.isEmpty()) {
            bytes.remove(question(request));
        }
    }

    private static boolean isList(String path) {
        return LISTS.contains(path.substring(path.lastIndexOf('/') + 1));
    }

    private static boolean reads(HttpRequest request) {
        return request.method().equals("GET") || request.method().equals("HEAD");
    }

    private static String question(HttpRequest request) {
        Set<String> parameters = request.query().values().keySet();
        return parameters.isEmpty() ? request.path() : request.path() + "?" + new TreeSet<>(parameters);
    }
}
