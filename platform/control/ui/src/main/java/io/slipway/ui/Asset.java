package io.slipway.ui;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/** A file of the UI, plain and compressed. Immutable. */
final class Asset {
    private static final Map<String, String> TYPES = Map.of(
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml");

    private final byte[] plain;
    private final byte[] compressed;
    private final Headers headers;

    Asset(String name, String text) {
        this.plain = text.getBytes(StandardCharsets.UTF_8);
        this.compressed = gzip(plain);
        this.headers = Headers.of(
                "Content-Type", Objects.requireNonNull(TYPES.get(name.substring(name.lastIndexOf('.') + 1)), name),
                "Cache-Control", "private, max-age=31536000, immutable",
                "Vary", "Accept-Encoding",
                "X-Content-Type-Options", "nosniff");
    }

    HttpResponse.Full response(HttpRequest request) {
        boolean accepts = request.headers().all("Accept-Encoding").stream()
                .flatMap(field -> Stream.of(field.split(",")))
                .anyMatch(coding -> coding.strip().equals("gzip"));
        return accepts
                ? new HttpResponse.Full(200, headers.with("Content-Encoding", "gzip"), compressed)
                : new HttpResponse.Full(200, headers, plain);
    }

    private static byte[] gzip(byte[] bytes) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(all)) {
            out.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all.toByteArray();
    }
}
