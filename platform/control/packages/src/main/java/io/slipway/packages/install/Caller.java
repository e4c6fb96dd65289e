package io.slipway.packages.install;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.paths.Sight;
import java.util.function.Consumer;

/**
 * The user on whose behalf the scheduler and the master are called.
 *
 * @param authorization the {@code Authorization} field of the user's request; empty if there was none
 * @param sight whose installed packages the user sees
 * @param warnings gets those of the answers
 */
public record Caller(String authorization, Sight sight, Consumer<String> warnings) {
    Caller(String authorization) {
        this(authorization, Sight.ALL, warning -> {});
    }

    public static Caller of(HttpRequest request) {
        return request.attached(Caller.class).orElseGet(() -> of(request, warning -> {}));
    }

    /** Attached to the request, it is the caller of all that is done for it. */
    public static Caller of(HttpRequest request, Consumer<String> warnings) {
        return new Caller(request.headers().first("Authorization").orElse(""), Sight.of(request), warnings);
    }

    Headers headers() {
        Headers headers = Headers.of("Accept", "application/json", "X-Slipway-Refuse", "taken");
        return authorization.isEmpty() ? headers : headers.with("Authorization", authorization);
    }
}
