package io.slipway.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Receives a response with bounded memory: as a whole up to a limit, or as a stream that is read no faster than its
 * client reads. Thread-safe.
 */
public final class ResponseReader implements HttpTransport.StreamListener {
    private static final int FORWARDED_BYTES_MAX = 32 << 20;
    private static final long OPEN_SECONDS = 60;

    private final int bytesMax;
    private final Predicate<Headers> streams;
    private final CompletableFuture<HttpResponse> response = new CompletableFuture<>();
    private final CompletableFuture<HttpResponse.StreamSink> opened = new CompletableFuture<>();
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private int status;
    private Headers headers = Headers.NONE;
    /** Completes when the sink has got all pieces so far; null unless the response is streamed. */
    private volatile @Nullable CompletableFuture<HttpResponse.StreamSink> passed;

    /** The response is longer than the limit. */
    public static final class TooLongException extends IOException {
        private static final long serialVersionUID = 1;

        TooLongException(int limit) {
            super("the response has more than " + limit + " bytes");
        }
    }

    private ResponseReader(int bytesMax, Predicate<Headers> streams) {
        this.bytesMax = bytesMax;
        this.streams = streams;
    }

    /** The whole response, or an {@link IOException}. The exchange ends when the result fails, as by a time-out. */
    public static CompletableFuture<HttpResponse.Full> whole(HttpTransport server, HttpRequest request, int bytesMax) {
        CompletableFuture<HttpResponse> response = new ResponseReader(bytesMax, any -> false).send(server, request);
        CompletableFuture<HttpResponse.Full> whole = response.thenApply(HttpResponse.Full.class::cast);
        whole.whenComplete((any, failure) -> response.cancel(false));
        return whole;
    }

    /** A node's response for a client. Downloads and subscriptions of Mesos are streamed. */
    public static CompletableFuture<HttpResponse> forward(HttpTransport node, HttpRequest request) {
        Predicate<Headers> streams =
                fields -> isDownload(request) || fields.first("Mesos-Stream-Id").isPresent();
        return new ResponseReader(FORWARDED_BYTES_MAX, streams)
                .send(node, request)
                .thenApply(Forwarding::toClient);
    }

    /** Whether it asks for a file, which can have any size. */
    public static boolean isDownload(HttpRequest request) {
        return request.method().equals("GET") && request.path().matches(".*/files/download(\\.json)?/*");
    }

    private CompletableFuture<HttpResponse> send(HttpTransport server, HttpRequest request) {
        HttpTransport.StreamHandle source = server.stream(request, this);
        response.whenComplete((any, failure) -> {
            if (failure != null) {
                source.close();
            }
        });
        opened.whenComplete((sink, neverOpened) -> {
            if (sink == null) {
                source.close();
            } else {
                sink.onClose(source::close);
            }
        });
        return response;
    }

    @Override
    public void onHeaders(int newStatus, Headers fields) {
        status = newStatus;
        headers = fields;
        if (status == 200 && streams.test(fields)) {
            passed = opened.orTimeout(OPEN_SECONDS, TimeUnit.SECONDS);
            response.complete(new HttpResponse.Stream(status, fields, opened::complete));
        }
    }

    @Override
    public void onBytes(byte[] piece) {
        var before = passed;
        if (before != null) {
            passed = before.thenApply(sink -> {
                sink.send(piece);
                return sink;
            });
        } else if (body.size() + piece.length > bytesMax) {
            response.completeExceptionally(new TooLongException(bytesMax));
        } else {
            body.writeBytes(piece);
        }
    }

    @Override
    public void whenReady(Runnable more) {
        var before = passed;
        if (before == null) {
            more.run();
        } else {
            before.thenAccept(sink -> sink.whenDrained(more));
        }
    }

    @Override
    public void onEnd(String failure) {
        var before = passed;
        if (before != null) {
            before.thenAccept(HttpResponse.StreamSink::close); // a download has a length, so its client notices a gap
        } else if (failure.isEmpty()) {
            response.complete(new HttpResponse.Full(status, headers, body.toByteArray()));
        } else {
            response.completeExceptionally(new IOException(failure));
        }
    }
}
