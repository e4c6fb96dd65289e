package io.slipway.http;

import io.slipway.runtime.codes.ErrorCode;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A response: a status, header fields, and a body. The body is in memory, a file, a stream, or the response of another
 * server.
 */
public sealed interface HttpResponse {
    /** The header that names the node which a request has given by its id, for the audit log. */
    String NODE = "X-Slipway-Node";

    /** The status code, 200 to 599. */
    int status();

    /** The header fields; the server adds {@code Content-Length} and the framing. */
    Headers headers();

    /** A copy with other header fields. */
    HttpResponse withHeaders(Headers others);

    /** A body held in memory. */
    record Full(int status, Headers headers, byte[] body) implements HttpResponse {
        @Override
        public Full withHeaders(Headers others) {
            return new Full(status, others, body);
        }

        /** Adds warnings about a request that was accepted. Fields hold visible ASCII only (RFC 9110 section 5.5). */
        public Full withWarnings(List<String> warnings) {
            Headers all = headers;
            for (String warning : warnings) {
                all = all.with("X-Slipway-Warning", warning.replaceAll("[^ -~]", "?"));
            }
            return withHeaders(all);
        }

        /** The body as UTF-8. */
        public String text() {
            return new String(body, StandardCharsets.UTF_8);
        }
    }

    /**
     * A file on disk.
     *
     * @param file for messages
     * @param content opens the file when it is sent; may block
     */
    record File(int status, Headers headers, Path file, FileContent content) implements HttpResponse {
        /** A file that only this process writes, so it can be opened by name. */
        public File(int status, Headers headers, Path file) {
            this(status, headers, file, () -> Files.newByteChannel(file));
        }

        @Override
        public File withHeaders(Headers others) {
            return new File(status, others, file, content);
        }
    }

    /** Opens a file. */
    @FunctionalInterface
    interface FileContent {
        /** Opens the file at its beginning; the caller closes it. */
        SeekableByteChannel open() throws IOException;
    }

    /** A body that is written piece by piece until one side ends it. It may declare its {@code Content-Length}. */
    record Stream(int status, Headers headers, StreamBody body) implements HttpResponse {
        @Override
        public Stream withHeaders(Headers others) {
            return new Stream(status, others, body);
        }
    }

    /**
     * Proxies the request to another server. Request and response are passed on as they arrive, whatever their size; if
     * the other server switches to WebSocket, the connections are joined. If a server does not accept the connection,
     * the next one is tried. If it does not respond, the next one is only tried for safe requests (RFC 9110 section
     * 9.2.1) without a body. Only possible for paths whose bodies the server does not read, see {@code relayed} in its
     * configuration.
     *
     * @param headers additional fields for the response
     * @param servers the servers to try
     * @param dropped how many segments to remove from the beginning of the request's path
     * @param request replaces the header fields of the request; hop-by-hop fields are removed
     * @param answer filters the header fields of the response
     */
    record Relay(Headers headers, Servers servers, int dropped, Headers request, AnswerField answer)
            implements HttpResponse {
        /** Not used: the other server sets the status. */
        @Override
        public int status() {
            return 200;
        }

        @Override
        public Relay withHeaders(Headers others) {
            return new Relay(others, servers, dropped, request, answer);
        }
    }

    /** Filters a field of a proxied response. */
    @FunctionalInterface
    interface AnswerField {
        /** The value to pass on; empty to remove the field. */
        Optional<String> pass(String name, String value);
    }

    /** Writes a streamed body. */
    @FunctionalInterface
    interface StreamBody {
        /** Called once after the header was sent. Must not block; keep {@code sink} and write to it later. */
        void open(StreamSink sink);
    }

    /** Receives the pieces of a streamed body. Thread-safe. */
    interface StreamSink {
        /**
         * Queues {@code piece}. Never blocks. If the client reads too slowly and the queue reaches the server's limit,
         * the stream is closed. Returns false then, and for every call after the end.
         */
        boolean send(byte[] piece);

        /** Whether pieces wait for the client, so that a sender that can wait should. */
        default boolean isBehind() {
            return false;
        }

        /** Runs {@code action} once no piece waits, unless the stream fails. For one sender. */
        default void whenDrained(Runnable action) {
            action.run();
        }

        /**
         * Ends the stream within a second after the client has closed its connection. Otherwise that is noticed only
         * when the second piece after it is sent. Needs a timer, so it is for streams whose client holds resources.
         */
        default void endWithClient() {}

        /** Ends the body after the queued pieces. */
        void close();

        /**
         * Runs {@code action} once after the end of the stream, for any reason; immediately if it has already ended.
         */
        void onClose(Runnable action);
    }

    /** A response without a body. */
    static Full empty(int status) {
        return new Full(status, Headers.NONE, new byte[0]);
    }

    /** A JSON response. */
    static Full json(int status, byte[] json) {
        return new Full(status, Headers.of("Content-Type", "application/json"), json);
    }

    /** A JSON response. */
    static Full json(int status, String json) {
        return json(status, json.getBytes(StandardCharsets.UTF_8));
    }

    /** The JSON response {@code {"message":"..."}}; an error also has the general {@code code} of its status. */
    static Full message(int status, String message) {
        return status < 400
                ? json(status, "{\"message\":" + JsonText.quote(message) + "}")
                : error(status, ErrorCode.of(status), message);
    }

    /** The JSON response {@code {"message":"...","code":"..."}}. */
    static Full error(int status, ErrorCode code, String message) {
        return json(status, "{\"message\":" + JsonText.quote(message) + ",\"code\":\"" + code.text() + "\"}");
    }

    /** A plain-text response in UTF-8. */
    static Full text(int status, String text) {
        return new Full(
                status, Headers.of("Content-Type", "text/plain; charset=utf-8"), text.getBytes(StandardCharsets.UTF_8));
    }
}
