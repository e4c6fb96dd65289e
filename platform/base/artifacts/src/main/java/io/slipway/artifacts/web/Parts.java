package io.slipway.artifacts.web;

import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.artifacts.transfer.TransferMeter;
import io.slipway.runtime.time.Retry;
import io.slipway.runtime.web.WebClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Downloads files that masters serve in parts, so that no process between has to hold a whole one in memory. An
 * incomplete file is resumed. Thread-safe.
 */
public final class Parts {
    /** The size of a part. */
    public static final int BYTES = 1 << 20;

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Retry RETRY = Retry.doubling(Duration.ofMillis(400), Duration.ofMillis(6400));
    private static final int FAILURES_MAX = 4;

    /** When many agents start at the same time, the masters answer some of them later. */
    private static final int FAILURES_BUSY_MAX = 12;

    private static final Set<Integer> BUSY = Set.of(429, 503);

    /** The masters do not have the file, or not for this task. It then comes from its own address. */
    private static final Set<Integer> ABSENT = Set.of(401, 403, 404, 405);

    private final HttpClient client;

    Parts(DownloadLimits limits) {
        this.client = WebClient.plain().connectTimeout(limits.connect()).build();
    }

    /**
     * Downloads a file; blocks.
     *
     * @param token sent as {@code Authorization: token=}; null if none is needed
     * @param target an earlier incomplete download there is continued
     * @return false if the server does not have the file
     * @throws ArtifactException UNREACHABLE, LOCAL_IO, DISK_FULL, CANCELLED
     */
    public boolean get(URI file, @Nullable String token, Path target, TransferMeter meter, Cancellation cancellation) {
        try {
            long done = Files.exists(target) ? Files.size(target) : 0;
            meter.bytes(done);
            Retry retry = RETRY.pausing(cancellation::pause);
            Retry.Attempts attempts = retry.start();
            while (true) {
                cancellation.check();
                HttpResponse<byte[]> response = part(file, token, done);
                int status = response == null ? 0 : response.statusCode();
                if (response != null && status == 206) {
                    byte[] body = response.body();
                    Files.write(target, body, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                    done += body.length;
                    meter.bytes(body.length);
                    attempts = retry.start();
                    if (body.length == 0 || done >= total(response)) {
                        return true;
                    }
                } else if (status == 416 && done > 0) {
                    Files.delete(target); // it is longer than the file, or complete, but was never checked
                    meter.bytes(-done);
                    done = 0;
                } else if (ABSENT.contains(status)) {
                    meter.bytes(-done);
                    return false;
                } else if (attempts.count() >= (BUSY.contains(status) ? FAILURES_BUSY_MAX : FAILURES_MAX)
                        || !attempts.again()) {
                    meter.bytes(-done);
                    throw new ArtifactException(
                            Code.UNREACHABLE,
                            "the masters did not send " + file + ": "
                                    + (status == 0 ? "no connection" : "status " + status));
                }
            }
        } catch (IOException e) {
            throw ArtifactException.local("write", target, e);
        }
    }

    /** Returns null if there is no response. */
    private @Nullable HttpResponse<byte[]> part(URI file, @Nullable String token, long from) {
        HttpRequest.Builder request = HttpRequest.newBuilder(file)
                .timeout(TIMEOUT)
                .header("Range", "bytes=" + from + "-" + (from + BYTES - 1));
        if (token != null) {
            request.header("Authorization", "token=" + token);
        }
        try {
            return client.send(request.build(), BodyHandlers.ofByteArray());
        } catch (IOException e) {
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Cancellation.stopped();
        }
    }

    /** The size of the whole file: {@code bytes 0-9/100}. */
    private static long total(HttpResponse<?> response) throws IOException {
        String range = response.headers().firstValue("Content-Range").orElse("");
        String total = range.substring(range.indexOf('/') + 1);
        if (!total.matches("[0-9]{1,18}")) {
            throw new IOException("the response has Content-Range '" + range + "', expected bytes FROM-TO/SIZE");
        }
        return Long.parseLong(total);
    }
}
