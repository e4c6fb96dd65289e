package io.slipway.output;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.Query;
import io.slipway.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Reads the lines of a file that may grow, through {@code /files/read}. Used by one request at a time. */
final class LogFile {
    private static final int PIECE_BYTES = 1 << 16;

    /** Lines before the end are only looked for in so many bytes. */
    private static final int TAIL_BYTES_MAX = 8 << 20;

    private final HttpHandler server;
    private final String path;
    private long offset;

    LogFile(HttpHandler server, String path) {
        this.server = server;
        this.path = path;
    }

    /** Goes to the start of the last {@code count} lines, and returns the size of the file. */
    CompletionStage<Long> seekLast(long count) {
        return size().thenCompose(size -> {
            offset = size;
            return count == 0
                    ? CompletableFuture.completedStage(size)
                    : back(count, size, size - 1).thenApply(_ -> size);
        });
    }

    /** Looks for {@code count} line ends before {@code before}. */
    private CompletionStage<Void> back(long count, long size, long before) {
        if (before <= 0 || size - before > TAIL_BYTES_MAX) {
            offset = before <= 0 ? 0 : offset;
            return CompletableFuture.completedStage(null);
        }
        long from = Math.max(0, before - PIECE_BYTES);
        return read(from, before - from).thenCompose(bytes -> {
            long left = count;
            for (int i = bytes.length() - 1; i >= 0 && left > 0; i--) {
                if (bytes.charAt(i) == '\n') {
                    offset = from + i + 1;
                    left--;
                }
            }
            return left == 0 ? CompletableFuture.completedStage(null) : back(left, size, from);
        });
    }

    CompletionStage<Long> size() {
        return request(-1, 0).thenApply(json -> json.path("offset").asLong());
    }

    long offset() {
        return offset;
    }

    /**
     * The next lines; none if there are none yet. After a rotation it starts at the beginning.
     *
     * @param unfinished whether a last line without its end counts
     */
    CompletionStage<List<String>> next(boolean unfinished) {
        return read(offset, PIECE_BYTES).thenCompose(bytes -> {
            if (bytes.isEmpty()) {
                return size().thenApply(size -> {
                    offset = size < offset ? 0 : offset;
                    return List.of();
                });
            }
            int end = bytes.lastIndexOf('\n') + 1;
            end = end == 0 && (unfinished || bytes.length() > PIECE_BYTES / 2) ? bytes.length() : end;
            offset += end;
            byte[] whole = bytes.substring(0, end).getBytes(StandardCharsets.ISO_8859_1);
            return CompletableFuture.completedStage(
                    new String(whole, StandardCharsets.UTF_8).lines().toList());
        });
    }

    /** One character for each byte. */
    private CompletionStage<String> read(long from, long length) {
        return request(from, length).thenApply(json -> json.path("data").asText());
    }

    private CompletionStage<JsonNode> request(long from, long length) {
        Query query =
                new Query(Map.of("path", List.of(path), "offset", List.of("" + from), "length", List.of("" + length)));
        return Polling.send(server, HttpRequest.get("/files/read" + query.written()))
                .thenApply(response ->
                        Json.parse(new String(Polling.checked(response).body(), StandardCharsets.ISO_8859_1)
                                .getBytes(StandardCharsets.UTF_8)));
    }
}
