package io.slipway.universe.jenkins.controller;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates requests with the API token. Without a token, changes need a crumb with its session, if the controller
 * uses crumbs. Thread-safe.
 */
final class Login {
    private static final Headers ENGLISH = Headers.of("Accept-Language", "en", "Accept", "application/json, */*");

    private final HttpTransport transport;
    private final String user;
    private volatile String token;
    private volatile boolean refused;
    private final AtomicReference<@Nullable CompletableFuture<Headers>> crumb = new AtomicReference<>();

    /** @param token empty if the controller needs no login */
    Login(HttpTransport transport, String user, String token) {
        this.transport = transport;
        this.user = user;
        this.token = token;
    }

    void useToken(String changed) {
        token = changed;
    }

    /** Whether the controller refused the token of the last request. */
    boolean isRefused() {
        return refused;
    }

    private Headers common() {
        String basic = Base64.getEncoder().encodeToString((user + ":" + token).getBytes(StandardCharsets.UTF_8));
        return token.isEmpty() ? ENGLISH : ENGLISH.with("Authorization", "Basic " + basic);
    }

    CompletableFuture<HttpResponse.Full> get(String pathAndQuery) {
        return transport
                .send(HttpRequest.of("GET", pathAndQuery, common(), new byte[0]))
                .thenApply(answer -> {
                    refused = answer.status() == 401;
                    return answer;
                });
    }

    CompletableFuture<HttpResponse.Full> post(String pathAndQuery, String type, String body) {
        return crumb().thenCompose(fields -> transport
                .send(HttpRequest.of(
                        "POST", pathAndQuery, fields.with("Content-Type", type), body.getBytes(StandardCharsets.UTF_8)))
                .thenApply(answer -> {
                    if (answer.status() == 403) {
                        crumb.set(null); // the session may have expired: the next request gets a new crumb
                    }
                    return answer;
                }));
    }

    private CompletableFuture<Headers> crumb() {
        Headers form = common();
        if (!token.isEmpty()) {
            return CompletableFuture.completedFuture(form);
        }
        CompletableFuture<Headers> known = crumb.get();
        if (known != null && !known.isCompletedExceptionally()) {
            return known;
        }
        CompletableFuture<Headers> asked = get("/crumbIssuer/api/json").thenApply(answer -> with(form, answer));
        crumb.set(asked);
        return asked;
    }

    private static Headers with(Headers form, HttpResponse.Full answer) {
        if (answer.status() != 200) {
            return form; // 404: crumbs are disabled
        }
        JsonNode json = ControllerResponses.json(answer);
        Headers fields = form.with(
                json.path("crumbRequestField").asText("Jenkins-Crumb"),
                json.path("crumb").asText());
        String cookies = String.join(
                "; ",
                answer.headers().all("Set-Cookie").stream()
                        .map(cookie -> cookie.replaceFirst(";.*", ""))
                        .toList());
        return cookies.isEmpty() ? fields : fields.with("Cookie", cookies);
    }
}
