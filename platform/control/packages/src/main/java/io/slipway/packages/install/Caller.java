package io.slipway.packages.install;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.paths.Sight;

/**
 * The user on whose behalf the scheduler and the master are called.
 *
 * @param authorization the {@code Authorization} field of the user's request; empty if there was none
 * @param sight whose installed packages the user sees
 */
public record Caller(String authorization, Sight sight) {
    Caller(String authorization) {
        this(authorization, Sight.ALL);
    }

    public static Caller of(HttpRequest request) {
        return new Caller(request.headers().first("Authorization").orElse(""), Sight.of(request));
    }

    Headers headers() {
        Headers headers = Headers.of("Accept", "application/json");
        return authorization.isEmpty() ? headers : headers.with("Authorization", authorization);
    }
}
