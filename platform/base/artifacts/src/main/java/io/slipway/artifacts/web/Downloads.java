package io.slipway.artifacts.web;

import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.artifacts.transfer.TransferMeter;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import io.slipway.runtime.web.Proxies;
import io.slipway.runtime.web.ServerCheck;
import io.slipway.runtime.web.WebClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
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

    private final WebClient client;
    private final DownloadLimits limits;
    private final Clock clock;
    private final Parts parts;

    /** @param proxies selects the proxy for an address */
    public Downloads(DownloadLimits limits, Proxies proxies, Clock clock) {
        this.limits = limits;
        this.parts = new Parts(limits);
        this.clock = clock;
        this.client = new WebClient(proxies, limits.connect(), limits.stall());
    }

    private Downloads(Downloads shared, ServerCheck servers) {
        this.limits = shared.limits;
        this.parts = shared.parts;
        this.clock = shared.clock;
        this.client = shared.client.checking(servers);
    }

    /** Returns a copy that only downloads single files from the servers that pass this check. */
    public Downloads checking(ServerCheck servers) {
        return new Downloads(this, servers);
    }

    /** Downloads files in parts from the masters. */
    public Parts parts() {
        return parts;
    }

    /** The clock of the time-outs. */
    public Clock clock() {
        return clock;
    }

    /**
     * What to download.
     *
     * @param uri {@code http} or {@code https}; user and password in it are only sent to that host
     * @param target the file to write; an earlier incomplete download there is resumed if possible
     * @param unless the version that the caller already has; NONE to download in any case
     * @param hashKnown whether the caller verifies the content, so that it can be resumed without a validator
     * @param token only sent to that host, as {@code Authorization: token=}; null if none is needed
     * @param headers credentials among them are only sent to that host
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
            return WebClient.shown(uri);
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
        Retry.Attempts attempts = limits.retry(cancellation).start();
        while (true) {
            try {
                return new Attempt(request, meter).run(client, clock, cancellation);
            } catch (TemporaryFailure e) {
                cancellation.check();
                if (attempts.hasNext()) {
                    LOG.info("{}: {}; attempt {} follows", request, e.getMessage(), attempts.count() + 1);
                }
                if (!attempts.again(e.notBefore)) {
                    throw unreachable(request.uri(), attempts.count(), e);
                }
            }
        }
    }

    /**
     * Sends a request whose response is not saved. Blocks; the caller closes the body.
     *
     * @param retries false for a single attempt
     */
    public HttpResponse<InputStream> ask(HttpRequest request, boolean retries, Cancellation cancellation)
            throws IOException {
        return client.send(request, retries ? limits.retry(cancellation) : Retry.NEVER, cancellation::check);
    }

    private static ArtifactException unreachable(URI uri, long attempts, TemporaryFailure last) {
        return new ArtifactException(
                Code.UNREACHABLE,
                "cannot download " + WebClient.shown(uri) + ": " + last.getMessage() + " (" + attempts
                        + (attempts == 1 ? " attempt" : " attempts")
                        + "); check the address, the network and the proxy settings",
                last);
    }

    /** A temporary failure, after which the download is retried. */
    static final class TemporaryFailure extends Exception {
        private static final long serialVersionUID = 1L;

        private final Duration notBefore;

        TemporaryFailure(IOException cause) {
            super(
                    cause.getClass().getSimpleName() + (cause.getMessage() == null ? "" : ": " + cause.getMessage()),
                    cause);
            this.notBefore = Duration.ZERO;
        }

        /** @param notBefore how long the server asks to wait */
        TemporaryFailure(String message, Duration notBefore) {
            super(message);
            this.notBefore = notBefore;
        }
    }
}
