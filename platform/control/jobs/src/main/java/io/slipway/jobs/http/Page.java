package io.slipway.jobs.http;

import io.slipway.http.HttpRequest;
import io.slipway.marathonapi.ApiError;
import java.util.Collection;
import java.util.List;

/** The part of a list that a request asks for; all of it by default. */
record Page(int offset, int limit) {
    /** Reads the two parameters with these names. */
    static Page of(HttpRequest request, String offset, String limit) {
        return new Page(number(request, offset, 0), number(request, limit, Integer.MAX_VALUE));
    }

    static Page ofHistory(HttpRequest request) {
        return of(request, "historyOffset", "historyLimit");
    }

    private static int number(HttpRequest request, String name, int otherwise) {
        String text = request.query().first(name).orElse("");
        if (!text.matches("[0-9]{0,9}")) {
            throw new ApiError(400, name + " is '" + text + "', expected a whole number such as 100");
        }
        return text.isEmpty() ? otherwise : Integer.parseInt(text);
    }

    <T> List<T> from(Collection<T> all) {
        return all.stream().skip(offset).limit(limit).toList();
    }
}
