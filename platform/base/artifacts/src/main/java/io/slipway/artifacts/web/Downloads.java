package io.slipway.artifacts.web;

import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.artifacts.transfer.TransferMeter;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads single files. Temporary failures (connection errors, time-outs, status 408, 429 or 5xx) are retried. A
 * retry resumes the download if the server supports it, and waits as long as {@code Retry-After} says. Thread-safe.
 */
public final class Downloads {
    private static final Logger LOG = LoggerFactory.getLogger(Downloads.class);

    private final HttpClient client;
    private final DownloadLimits limits;
    private final Clock clock;
    private final Proxies proxies;
    private final Parts parts;

    /** @param proxies selects the proxy for an address */
    public Downloads(DownloadLimits limits, Proxies proxies, Clock clock) {
        this.proxies = proxies;
        this.limits = limits;
        this.parts = new Parts(proxies, limits);
        this.clock = clock;
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(limits.connect())
                .proxy(proxies)
                .build();
    }

    /** Downloads files in parts, with the same proxies and time-outs. */
    public Parts parts() {
        return parts;
    }

    /**
     * What to download.
     *
     * @param uri {@code http} or {@code https}; user and password in it are only sent to that host
     * @param target the file to write; an earlier incomplete download there is resumed if possible
     * @param unless the version that the caller already has; NONE to download in any case
     * @param hashKnown whether the caller verifies the content, so that it can be resumed without a validator
     * @param token only sent to that host, as {@code Authorization: token=}; null if none is needed
     * @param headers only sent to that host
     */
    public record Request(
            URI uri,
            Path target,
            Validator unless,
            boolean hashKnown,
            @Nullable String token,
            Map<String, String> headers) {
        /** Without further headers. */
        public Request(URI uri, Path target, Validator unless, boolean hashKnown, @Nullable String token) {
            this(uri, target, unless, hashKnown, token, Map.of());
        }

        @Override
        public String toString() {
            return shown(uri);
        }
    }

    /**
     * The result of a download.
     *
     * @param unchanged true: nothing was written, because the server has the same version as the request
     * @param validator the server's validator for the downloaded version
     */
    public record Outcome(boolean unchanged, Validator validator) {}

    /**
     * Downloads a file; blocks the caller's thread.
     *
     * @throws ArtifactException NOT_FOUND, REFUSED, UNREACHABLE, DISK_FULL, LOCAL_IO, BAD_URI, CANCELLED
     */
    public Outcome get(Request request, TransferMeter meter, Cancellation cancellation) {
        Duration wait = limits.backoff();
        for (int attempt = 1; ; attempt++) {
            try {
                return new Attempt(client, proxies, limits, clock, request, meter, cancellation).run();
            } catch (TemporaryFailure e) {
                if (attempt == limits.attempts()) {
                    throw unreachable(request.uri(), attempt, e);
                }
                Duration pause = e.notBefore().compareTo(wait) > 0 ? e.notBefore() : wait;
                LOG.info(
                        "{}: {}; attempt {} follows in {} ms",
                        shown(request.uri()),
                        e.getMessage(),
                        attempt + 1,
                        pause.toMillis());
                cancellation.pause(pause);
                wait = wait.multipliedBy(2);
            }
        }
    }

    /** Sends one request whose response is small, with the same proxies and time-outs. Blocks. */
    public HttpResponse<byte[]> ask(HttpRequest.Builder request) throws IOException, InterruptedException {
        logInAtProxy(proxies, request.build().uri(), request);
        return client.send(request.timeout(limits.stall()).build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    static void logInAtProxy(Proxies proxies, URI uri, HttpRequest.Builder request) {
        proxies.ofVariables(uri).filter(proxy -> !proxy.user().isEmpty()).ifPresent(proxy -> {
            byte[] user = (proxy.user() + ":" + proxy.password()).getBytes(StandardCharsets.UTF_8);
            request.header("Proxy-Authorization", "Basic " + Base64.getEncoder().encodeToString(user));
        });
    }

    private static ArtifactException unreachable(URI uri, int attempts, TemporaryFailure last) {
        return new ArtifactException(
                Code.UNREACHABLE,
                "cannot download " + shown(uri) + ": " + last.getMessage() + " (" + attempts
                        + (attempts == 1 ? " attempt" : " attempts")
                        + "); check the address, the network and the proxy settings",
                last);
    }

    /** The address without its password. */
    static String shown(URI uri) {
        String user = uri.getRawUserInfo();
        return user == null ? uri.toString() : uri.toString().replace(user + "@", "***@");
    }

    /** A temporary failure, after which the download is retried. */
    static final class TemporaryFailure extends Exception {
        private static final long serialVersionUID = 1L;

        private final Duration notBefore;

        TemporaryFailure(String message, @Nullable Throwable cause) {
            this(message, cause, Duration.ZERO);
        }

        /** @param notBefore how long the server asks to wait */
        TemporaryFailure(String message, @Nullable Throwable cause, Duration notBefore) {
            super(message, cause);
            this.notBefore = notBefore;
        }

        Duration notBefore() {
            return notBefore;
        }
    }
}
