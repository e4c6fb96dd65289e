package io.slipway.packages.install;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;

/**
 * The user on whose behalf the scheduler and the master are called.
 *
 * @param authorization the {@code Authorization} field of the user's request; empty if there was none
 */
public record Caller(String authorization) {
    public static Caller of(HttpRequest request) {
        return new Caller(request.headers().first("Authorization").orElse(""));
    }

    Headers headers() {
        Headers headers = Headers.of("Accept", "application/json");
        return authorization.isEmpty() ? headers : headers.with("Authorization", authorization);
    }
}
