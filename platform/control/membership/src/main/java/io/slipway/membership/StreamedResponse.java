package io.slipway.membership;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Passes a response on while it arrives: a stream of Mesos (it has a stream id) piece by piece until one side closes
 * it, every other response as a whole. Thread-safe.
 */
final class StreamedResponse implements HttpTransport.StreamListener {
    private static final String STREAM_ID = "Mesos-Stream-Id";
    private static final Set<String> NOT_RETURNED = Set.of("content-length", "transfer-encoding", "connection", "date");

    private final CompletableFuture<HttpResponse> response = new CompletableFuture<>();
    /** What arrived before there was a sink. */
    private final List<byte[]> early = new ArrayList<>();

    private int status;
    private Headers headers = Headers.NONE;
    private boolean streams;
    private boolean ended;
    private HttpResponse.@Nullable StreamSink sink;
    private HttpTransport.@Nullable StreamHandle source;

    /** The response to a request; fails with {@link ForwardingClient.NoResponseException}. */
    static CompletableFuture<HttpResponse> of(HttpTransport transport, HttpRequest request) {
        StreamedResponse streamed = new StreamedResponse();
        HttpTransport.StreamHandle handle = transport.stream(request, streamed);
        synchronized (streamed) {
            streamed.source = handle;
        }
        return streamed.response;
    }

    @Override
    public void onHeaders(int newStatus, Headers fields) {
        synchronized (this) {
            status = newStatus;
            streams = newStatus == 200 && fields.first(STREAM_ID).isPresent();
            headers = Headers.gather(to -> fields.forEach((name, value) -> {
                if (!NOT_RETURNED.contains(name.toLowerCase(Locale.ROOT))) {
                    to.accept(name, value);
                }
            }));
        }
        if (streams) {
            response.complete(new HttpResponse.Stream(newStatus, headers, this::open));
        }
    }

    private void open(HttpResponse.StreamSink opened) {
        boolean over;
        synchronized (this) {
            early.forEach(opened::send);
            early.clear();
            sink = opened;
            over = ended;
        }
        opened.onClose(this::closeSource);
        if (over) {
            opened.close();
        }
    }

    private void closeSource() {
        HttpTransport.StreamHandle handle;
        synchronized (this) {
            handle = source;
        }
        if (handle != null) {
            handle.close();
        }
    }

    @Override
    public synchronized void onBytes(byte[] piece) {
        if (sink == null) {
            early.add(piece);
        } else {
            sink.send(piece); // if the sink refuses it, the sink closes, and so does the source
        }
    }

    @Override
    public void onEnd(String failure) {
        HttpResponse.StreamSink open;
        synchronized (this) {
            ended = true;
            open = sink;
        }
        if (open != null) {
            open.close();
        } else if (status == 0) {
            response.completeExceptionally(new ForwardingClient.NoResponseException(failure, true));
        } else if (!streams) {
            response.complete(new HttpResponse.Full(status, headers, body()));
        }
    }

    private synchronized byte[] body() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        early.forEach(bytes::writeBytes);
        return bytes.toByteArray();
    }
}
