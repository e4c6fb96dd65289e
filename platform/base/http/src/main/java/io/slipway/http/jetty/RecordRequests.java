package io.slipway.http.jetty;

import io.slipway.http.HttpResponse;
import io.slipway.http.RecordIo;
import io.slipway.http.RecordIoDecoder;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * Reads a request body of {@link RecordIo} records that may never end, such as the input of a shell. Its records are
 * handled as they arrive, as a series of requests that end, so they pass every check and every proxy. Each has the
 * first record, which says what the stream is for, and then the new ones. The next is only read when one is answered.
 */
final class RecordRequests implements Runnable {
    private static final int RECORD_MAX_BYTES = 1 << 20;

    private final Request request;
    private final Function<byte[], CompletionStage<? extends HttpResponse>> handler;
    private final Consumer<HttpResponse> done;
    private final RecordIoDecoder decoder = new RecordIoDecoder(RECORD_MAX_BYTES);
    private byte @Nullable [] first;

    /** @param done gets the first response that is not 200, or else one at the end of the body */
    RecordRequests(
            Request request,
            Function<byte[], CompletionStage<? extends HttpResponse>> handler,
            Consumer<HttpResponse> done) {
        this.request = request;
        this.handler = handler;
        this.done = done;
    }

    static boolean isOne(Request request) {
        return request.getMethod().equals("POST")
                && RecordIo.MEDIA_TYPE.equalsIgnoreCase(request.getHeaders().get(HttpHeader.CONTENT_TYPE));
    }

    @Override
    public void run() {
        Content.Chunk chunk = request.read();
        if (chunk == null) {
            request.demand(this);
            return;
        }
        if (Content.Chunk.isFailure(chunk)) {
            done.accept(HttpResponse.text(400, "the stream has ended: " + chunk.getFailure()));
            return;
        }
        byte[] piece = new byte[chunk.remaining()];
        chunk.getByteBuffer().get(piece);
        boolean last = chunk.isLast();
        chunk.release();
        try {
            handle(decoder.feed(piece), last);
        } catch (IllegalArgumentException e) {
            done.accept(HttpResponse.text(400, String.valueOf(e.getMessage())));
        }
    }

    private void handle(List<byte[]> records, boolean last) {
        if (records.isEmpty()) {
            goOn(last);
            return;
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        if (first == null) {
            first = RecordIo.frame(records.get(0));
        } else {
            body.writeBytes(first);
        }
        records.forEach(record -> body.writeBytes(RecordIo.frame(record)));
        handler.apply(body.toByteArray()).thenAccept(response -> {
            if (response.status() == 200) {
                goOn(last);
            } else {
                done.accept(response);
            }
        });
    }

    private void goOn(boolean last) {
        if (!last) {
            request.getComponents().getExecutor().execute(this);
        } else if (first != null && decoder.atBoundary()) {
            done.accept(HttpResponse.empty(200));
        } else {
            done.accept(HttpResponse.text(400, "the stream has ended without a complete record"));
        }
    }
}
