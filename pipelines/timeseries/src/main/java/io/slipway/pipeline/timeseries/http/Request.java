package io.slipway.pipeline.timeseries.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;

/**
 * An HTTP request.
 *
 * @param query the decoded query parameters; of repeated ones the last
 * @param contentType the type of the body; empty if there is none
 * @param parameters all decoded query parameters, and those of a form in the body
 * @param checkpoint for a query to call often while it is evaluated; cheap, thread-safe, and never waits. It throws
 *     {@link QueryStoppedException}, after which the endpoint may get the same request again ({@link Queries}), so only
 *     code that changes nothing may call it
 */
public record Request(
        String method,
        String path,
        Map<String, String> query,
        byte[] body,
        String contentType,
        Map<String, List<String>> parameters,
        Runnable checkpoint) {
    /** A body is too long after decompression. */
    public static final class TooLongException extends IOException {
        TooLongException() {
            super("the decompressed body is longer than " + WebServer.MAX_BODY
                    + " bytes; split it into several requests");
        }
    }

    /** A request that is never stopped. */
    public Request(
            String method,
            String path,
            Map<String, String> query,
            byte[] body,
            String contentType,
            Map<String, List<String>> parameters) {
        this(method, path, query, body, contentType, parameters, () -> {});
    }

    /** A request whose body has no type. */
    public Request(String method, String path, Map<String, String> query, byte[] body) {
        this(
                method,
                path,
                query,
                body,
                "",
                query.entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, parameter -> List.of(parameter.getValue()))));
    }

    /** The same request with another checkpoint. */
    public Request withCheckpoint(Runnable other) {
        return new Request(method, path, query, body, contentType, parameters, other);
    }

    /** The first value of a parameter in the query or the form; empty if there is none. */
    public String parameter(String name) {
        List<String> values = parameters.getOrDefault(name, List.of());
        return values.isEmpty() ? "" : values.get(0);
    }

    /**
     * The body, decompressed if it is gzip.
     *
     * @throws TooLongException if it is too long
     */
    public byte[] unpackedBody() throws IOException {
        if (!BodySize.isGzip(body)) {
            return body;
        }
        try (var unpacked = new GZIPInputStream(new ByteArrayInputStream(body))) {
            byte[] all = unpacked.readNBytes(WebServer.MAX_BODY + 1);
            if (all.length > WebServer.MAX_BODY) {
                throw new TooLongException();
            }
            return all;
        }
    }
}
