package io.slipway.http;

import io.slipway.runtime.files.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Shows a service that the front door has checked a request's user. Every task can reach the service's port, but only
 * the front door and the service know the secret from which the proof is made.
 */
public final class DoorProof {
    /** The header field with the proof. */
    public static final String FIELD = "X-Slipway-Proof";

    private DoorProof() {}

    /** The value of the field. */
    public static String of(String secret) {
        return Sha256.of(secret.strip());
    }

    /** Passes on the requests that have the proof or are {@code open}; the others get 403. */
    public static HttpHandler required(String secret, Predicate<HttpRequest> open, HttpHandler service) {
        byte[] expected = of(secret).getBytes(StandardCharsets.UTF_8);
        return request -> {
            String shown = request.headers().first(FIELD).orElse("");
            if (MessageDigest.isEqual(expected, shown.getBytes(StandardCharsets.UTF_8)) || open.test(request)) {
                return service.handle(request);
            }
            return CompletableFuture.completedStage(HttpResponse.message(
                    403,
                    shown.isEmpty()
                            ? "this service only takes requests through the cluster's API port, at /service/NAME/"
                            : "a secret of this service has changed since it started; restart its app"));
        };
    }
}
