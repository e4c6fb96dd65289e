package io.slipway.alerts;

import io.slipway.alerts.message.Message;
import io.slipway.alerts.state.Receiver;
import io.slipway.http.paths.PathSegments;
import io.slipway.http.tls.TlsContexts;
import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.pem.Pem;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import io.slipway.runtime.version.Build;
import io.slipway.runtime.web.WebClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLException;

/** Sends each request on a thread of its own, so that no receiver waits for another. Thread-safe. */
public final class HttpSender implements Sender {
    /** For a whole request. */
    public static final Duration LIMIT = Duration.ofSeconds(10);

    private static final int EXCERPT_BYTES = 200;
    private static final String REDIRECTED = "it redirects elsewhere; give the final URL";

    private final Clock clock;
    private final Duration limit;
    private final Map<String, WebClient> byAuthority = new ConcurrentHashMap<>();

    public HttpSender(Clock clock, Duration limit) {
        this.clock = clock;
        this.limit = limit;
    }

    @Override
    public CompletableFuture<Result> send(Message message) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return post(message);
                    } catch (IOException | RuntimeException e) {
                        return Result.unanswered(reason(e));
                    }
                },
                Blocking.THREADS);
    }

    private Result post(Message message) throws IOException {
        Receiver.Address address = message.receiver().address();
        WebClient client = byAuthority.computeIfAbsent(address.ca(), this::client);
        HttpRequest.Builder request = HttpRequest.newBuilder(message.url())
                .header("Content-Type", "application/json")
                .header("User-Agent", "Slipway/" + Build.VERSION)
                .POST(HttpRequest.BodyPublishers.ofByteArray(message.body()));
        if (!address.token().isEmpty()) {
            request.header("Authorization", "Bearer " + address.token());
        }
        long start = clock.nanoTime();
        HttpResponse<InputStream> response = client.send(request.build(), Retry.NEVER, () -> {
            if (clock.nanoTime() - start > limit.toNanos()) {
                throw new CancellationException();
            }
        });
        try (InputStream body = response.body()) {
            if (!PathSegments.of(response.uri().getRawPath())
                    .equals(PathSegments.of(message.url().getRawPath()))) {
                return Result.unanswered(REDIRECTED); // such as to a login page, whose 200 means nothing
            }
            int status = response.statusCode();
            String excerpt = status < 300 ? "" : new String(body.readNBytes(EXCERPT_BYTES), StandardCharsets.UTF_8);
            return new Result(
                    status,
                    "it answers with status " + status,
                    excerpt.replaceAll("\\p{Cc}+", " ").strip(),
                    WebClient.retryAfter(response, clock));
        }
    }

    private WebClient client(String authority) {
        try {
            return authority.isEmpty()
                    ? new WebClient(limit)
                    : new WebClient(limit, TlsContexts.trusting(Pem.certificates(authority)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the authority was checked when it was stored", e);
        }
    }

    /** Not the exception's message, which can contain the URL. */
    private String reason(Exception failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof HttpTimeoutException || cause instanceof CancellationException) {
                return "it does not answer within " + limit.toSeconds() + " s";
            } else if (cause instanceof UnresolvedAddressException) {
                return "the leading master cannot resolve its host name";
            } else if (cause instanceof SSLException) {
                return "TLS fails; if its certificate is from a private authority, give that with --ca-file";
            } else if (cause instanceof WebClient.RedirectException) {
                return REDIRECTED;
            }
        }
        return failure instanceof ConnectException
                ? "the leading master cannot connect to it"
                : "the request fails with " + failure.getClass().getSimpleName();
    }
}
