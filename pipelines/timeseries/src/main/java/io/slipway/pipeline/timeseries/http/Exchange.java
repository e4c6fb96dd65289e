package io.slipway.pipeline.timeseries.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.util.BufferUtil;
import org.jspecify.annotations.Nullable;

/** One request on its connection. Any thread may call {@link #clientHasLeft}; the rest is for the handling thread. */
final class Exchange {
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final int PIECE_BYTES = 32 * 1024;

    private final org.eclipse.jetty.server.Request request;
    private final org.eclipse.jetty.server.Response response;
    private final InputStream in;
    private final String path;
    /** The part of the body that {@link #isLarge} has read. */
    private byte[] head = {};

    private boolean watchable;
    private boolean droppedInput;

    Exchange(org.eclipse.jetty.server.Request request, org.eclipse.jetty.server.Response response) {
        this.request = request;
        this.response = response;
        in = Content.Source.asInputStream(request);
        // Jetty's own decoding drops semicolons and dots, which the name of a metric may have.
        path = decoded(
                Objects.requireNonNullElse(request.getHttpURI().getPath(), "").replace("+", "%2B"));
        watchable = request.getLength() <= 0 && !request.getHeaders().contains("Transfer-Encoding");
    }

    String path() {
        return path;
    }

    Kind kind() {
        return Kind.of(request.getMethod(), path);
    }

    @Nullable
    String header(String name) {
        return request.getHeaders().get(name);
    }

    void setHeader(String name, String value) {
        response.getHeaders().put(name, value);
    }

    EndPoint connection() {
        return request.getConnectionMetaData().getConnection().getEndPoint();
    }

    /** Whether the body is {@link BodySize large}. Reads no more of it than a small one has. Call it once. */
    boolean isLarge() throws IOException {
        if (request.getLength() > BodySize.SMALL) {
            return true;
        }
        head = in.readNBytes(BodySize.SMALL + 1);
        return BodySize.isLarge(path, head);
    }

    /** Reads the whole request. Returns null if its body is longer than {@link WebServer#MAX_BODY}. */
    @Nullable
    Request read() throws IOException {
        byte[] body = readBody();
        if (body.length > WebServer.MAX_BODY) {
            return null;
        }
        synchronized (this) {
            watchable = true;
        }
        String type = Objects.requireNonNullElse(header("Content-Type"), "");
        Map<String, List<String>> parameters = new HashMap<>();
        addParameters(request.getHttpURI().getQuery(), parameters);
        var query = new HashMap<String, String>();
        parameters.forEach((name, values) -> query.put(name, values.get(values.size() - 1)));
        // curl calls every body a form, also megabytes of points.
        if (type.startsWith(FORM) && kind() == Kind.QUERY) {
            addParameters(new String(body, StandardCharsets.UTF_8), parameters);
        }
        return new Request(request.getMethod(), path, query, body, type, parameters);
    }

    /**
     * Whether the client has closed the connection, which shows only after its body was read. Jetty does not read while
     * a request is handled, so this does. If it finds a further request, the connection ends with the response, and the
     * client repeats that request (RFC 9112 section 9.3.2).
     */
    synchronized boolean clientHasLeft() {
        try {
            int read = watchable ? connection().fill(BufferUtil.allocate(256)) : 0;
            droppedInput |= read > 0;
            return read < 0;
        } catch (IOException e) {
            return true;
        }
    }

    private byte[] readBody() throws IOException {
        byte[] rest = in.readNBytes(WebServer.MAX_BODY + 1 - head.length);
        if (head.length == 0 || rest.length == 0) {
            return rest.length == 0 ? head : rest;
        }
        return ByteBuffer.allocate(head.length + rest.length)
                .put(head)
                .put(rest)
                .array();
    }

    /** A client that is still sending would see a broken connection instead of the answer. */
    void skipBody() throws IOException {
        in.transferTo(OutputStream.nullOutputStream());
    }

    /** Sends the answer to a request whose body may not have been read. */
    void refuse(Response answer) throws IOException {
        skipBody();
        send(answer);
    }

    void send(Response answer) throws IOException {
        synchronized (this) {
            watchable = false;
            if (droppedInput) {
                setHeader("Connection", "close");
            }
        }
        response.setStatus(answer.status());
        if (!answer.contentType().isEmpty()) {
            setHeader("Content-Type", answer.contentType());
        }
        setHeader("Cache-Control", "no-store");
        setHeader("X-Content-Type-Options", "nosniff");
        setHeader("Content-Security-Policy", "default-src 'self'; img-src 'self' data:");
        var out = new Output();
        if (answer.status() != 204 && request.getMethod().equals("HEAD")) {
            out.flush(); // or the length would be given as 0
        } else if (answer.status() != 204) {
            answer.body().writeTo(out);
        }
        out.send(true);
    }

    /** Closing it does not end the response, so that a body that fails does not look complete. */
    private final class Output extends OutputStream {
        private final ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);

        @Override
        public void write(int b) throws IOException {
            if (!piece.hasRemaining()) {
                flush();
            }
            piece.put((byte) b);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            int done = 0;
            while (done < length) {
                if (!piece.hasRemaining()) {
                    flush();
                }
                int count = Math.min(length - done, piece.remaining());
                piece.put(bytes, offset + done, count);
                done += count;
            }
        }

        @Override
        public void flush() throws IOException {
            if (!response.isCommitted()
                    && request.getConnectionMetaData().getProtocol().equals("HTTP/1.1")) {
                // Also after "Connection: close", where Jetty would mark the end only by closing.
                setHeader("Transfer-Encoding", "chunked");
            }
            send(false);
        }

        void send(boolean last) throws IOException {
            Content.Sink.write(response, last, piece.flip());
            piece.clear();
        }
    }

    private static void addParameters(@Nullable String raw, Map<String, List<String>> parameters) {
        for (String pair : raw == null ? new String[0] : raw.split("&")) {
            int equals = pair.indexOf('=');
            String name = equals < 0 ? pair : pair.substring(0, equals);
            String value = equals < 0 ? "" : pair.substring(equals + 1);
            parameters.computeIfAbsent(decoded(name), key -> new ArrayList<>()).add(decoded(value));
        }
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return text;
        }
    }
}
