package io.slipway.artifacts.web;

import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.artifacts.transfer.TransferMeter;
import io.slipway.artifacts.web.Downloads.Outcome;
import io.slipway.artifacts.web.Downloads.Request;
import io.slipway.artifacts.web.Downloads.TemporaryFailure;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import io.slipway.runtime.web.ServerCheck;
import io.slipway.runtime.web.WebClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/** One attempt to download a file, including redirects. Used once, by one thread. */
final class Attempt {
    private static final int BUFFER_BYTES = 64 * 1024;

    private final Request request;
    private final TransferMeter meter;
    private final PartialFile partial;
    private final long offset;
    private long expected;
    private long received;

    Attempt(Request request, TransferMeter meter) {
        this.request = request;
        this.meter = meter;
        this.partial = new PartialFile(request.target());
        this.offset = partial.resumable(request.uri().toString(), request.hashKnown());
    }

    Outcome run(WebClient client, Clock clock, Cancellation cancellation) throws TemporaryFailure {
        try {
            HttpResponse<InputStream> response = client.send(httpRequest(), Retry.NEVER, cancellation::check);
            try (InputStream body = response.body()) {
                return conclude(response, body, clock);
            }
        } catch (ServerCheck.Refusal e) {
            throw new ArtifactException(Code.REFUSED, "cannot download " + request + ": " + e.getMessage(), e);
        } catch (WebClient.RedirectException e) {
            throw new ArtifactException(
                    Code.REFUSED, "cannot download " + request + ": " + e.getMessage() + "; check the address", e);
        } catch (IOException e) {
            throw new TemporaryFailure(e);
        }
    }

    private Outcome conclude(HttpResponse<?> response, InputStream body, Clock clock) throws TemporaryFailure {
        int status = response.statusCode();
        String range = response.headers().firstValue("Content-Range").orElse("");
        if (status == 200 || (status == 206 && range.startsWith("bytes " + offset + "-"))) {
            try {
                save(response.headers(), body, status == 200 ? 0 : offset);
            } catch (TemporaryFailure | ArtifactException e) {
                meter.bytes(-received);
                meter.expectBytes(-expected);
                if (e instanceof ArtifactException failure && failure.code() == Code.DISK_FULL) {
                    partial.discard();
                }
                throw e;
            }
            partial.forget();
            return new Outcome(false, Validator.of(response.headers()));
        }
        if (status == 304) {
            return new Outcome(true, request.unless());
        }
        if (status == 206 || (status == 416 && offset > 0)) {
            partial.discard();
            throw new TemporaryFailure("the server did not resume at byte " + offset, Duration.ZERO);
        }
        URI uri = response.uri();
        if (WebClient.isTemporary(response)) {
            throw new TemporaryFailure(
                    "status " + status + " from " + uri.getAuthority(), WebClient.retryAfter(response, clock));
        }
        boolean absent = status == 404 || status == 410;
        throw failure(
                absent ? Code.NOT_FOUND : Code.REFUSED, uri, status, absent ? "the file does not exist" : "refused");
    }

    private ArtifactException failure(Code code, URI uri, int status, String why) {
        String from = request.toString().replace("***@", "").equals(uri.toString()) ? "" : ", redirected to " + uri;
        return new ArtifactException(
                code,
                "cannot download " + request + from + ": status " + status + ", " + why + "; check the address"
                        + (status == 401 || status == 403 ? " and the credentials" : ""));
    }

    private HttpRequest httpRequest() {
        HttpRequest.Builder builder = HttpRequest.newBuilder(request.uri());
        if (request.token() != null) {
            builder.header("Authorization", "token=" + request.token());
        }
        request.headers().forEach(builder::header);
        Validator unless = request.unless();
        if (offset > 0) {
            builder.header("Range", "bytes=" + offset + "-");
            String condition = partial.validator();
            if (condition != null) {
                builder.header("If-Range", condition);
            }
        } else if (!unless.isNone()) {
            if (unless.etag() != null) {
                builder.header("If-None-Match", unless.etag());
            }
            if (unless.lastModified() != null) {
                builder.header("If-Modified-Since", unless.lastModified());
            }
        }
        return builder.build();
    }

    private void save(HttpHeaders headers, InputStream body, long start) throws TemporaryFailure {
        Path target = request.target();
        long size = headers.firstValueAsLong("Content-Length").orElse(0);
        try (OutputStream out = Files.newOutputStream(
                target,
                StandardOpenOption.CREATE,
                start > 0 ? StandardOpenOption.APPEND : StandardOpenOption.TRUNCATE_EXISTING)) {
            long free = Files.getFileStore(target.getParent()).getUsableSpace();
            if (size > free) {
                throw new ArtifactException(
                        Code.DISK_FULL,
                        "cannot download " + request + ": it has " + (start + size) + " bytes, and the disk of "
                                + target.getParent() + " has space for " + free
                                + "; free some space there and try again");
            }
            partial.note(request.uri().toString(), Validator.of(headers).strong());
            expected = start + size;
            received = start;
            meter.expectBytes(expected);
            meter.bytes(received);
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = read(body, buffer); count >= 0; count = read(body, buffer)) {
                out.write(buffer, 0, count);
                received += count;
                meter.bytes(count);
            }
        } catch (IOException e) {
            throw ArtifactException.local("write", target, e);
        }
    }

    /** Failures of the network are temporary, unlike those of the disk. */
    private static int read(InputStream body, byte[] buffer) throws TemporaryFailure {
        try {
            return body.read(buffer);
        } catch (IOException e) {
            throw new TemporaryFailure(e);
        }
    }
}
