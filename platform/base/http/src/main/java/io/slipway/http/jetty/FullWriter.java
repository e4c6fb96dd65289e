package io.slipway.http.jetty;

import io.slipway.http.Overload;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.IdentityHashMap;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.IO;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes complete bodies. Large ones stay in memory until the client has received them, which can take long. If there
 * are too many, further ones are moved to temporary files. Thread-safe.
 */
final class FullWriter {
    private static final Logger LOG = LoggerFactory.getLogger(FullWriter.class);

    /** Smaller bodies are written at once. Each write first copies the bytes out of the heap. */
    private static final int PIECE_BYTES = 64 * 1024;

    private final long mostBytes;

    /**
     * The number of clients that receive each large body in memory; a body can have several. Guarded by itself, as is
     * the total size.
     */
    private final IdentityHashMap<byte[], Integer> readers = new IdentityHashMap<>();

    private long takenBytes;

    /** @param mostBytes the maximum total size of large bodies in memory */
    FullWriter(long mostBytes) {
        this.mostBytes = mostBytes;
    }

    /** Writes {@code body}; {@code response} already has the status and all header fields, including the length. */
    void write(Request request, Response response, byte[] body, Callback callback) {
        if (request.getMethod().equals("HEAD")) {
            response.write(true, null, callback);
        } else if (body.length <= PIECE_BYTES) {
            response.write(true, ByteBuffer.wrap(body), callback);
        } else if (take(body)) {
            Callback release = Callback.from(callback, () -> release(body));
            Content.copy(Content.Source.from(pieces(body)), response, release);
        } else {
            request.getComponents().getExecutor().execute(() -> fromDisk(request, response, body, callback));
        }
    }

    /** Returns false if there is no memory left for it. */
    private boolean take(byte[] body) {
        synchronized (readers) {
            int others = readers.getOrDefault(body, 0);
            if (others == 0 && takenBytes + body.length > mostBytes) {
                return false;
            }
            takenBytes += others == 0 ? body.length : 0;
            readers.put(body, others + 1);
            return true;
        }
    }

    private void release(byte[] body) {
        synchronized (readers) {
            int others = readers.getOrDefault(body, 1) - 1;
            if (others > 0) {
                readers.put(body, others);
            } else {
                readers.remove(body);
                takenBytes -= body.length;
            }
        }
    }

    private static ByteBuffer[] pieces(byte[] body) {
        ByteBuffer[] pieces = new ByteBuffer[(body.length + PIECE_BYTES - 1) / PIECE_BYTES];
        for (int i = 0; i < pieces.length; i++) {
            int from = i * PIECE_BYTES;
            pieces[i] = ByteBuffer.wrap(body, from, Math.min(PIECE_BYTES, body.length - from))
                    .slice();
        }
        return pieces;
    }

    private static void fromDisk(Request request, Response response, byte[] body, Callback callback) {
        SeekableByteChannel file;
        try {
            file = nameless(body);
        } catch (IOException e) {
            LOG.warn("no space in memory or on disk for a response of {} bytes", body.length, e);
            byte[] refusal = Overload.answer("other large responses use all available memory")
                    .body();
            response.reset();
            response.setStatus(429);
            response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/json");
            response.getHeaders().put(HttpHeader.RETRY_AFTER, "1");
            response.getHeaders().put(HttpHeader.CONTENT_LENGTH, refusal.length);
            response.write(true, ByteBuffer.wrap(refusal), callback);
            return;
        }
        ByteBufferPool.Sized buffers =
                new ByteBufferPool.Sized(request.getComponents().getByteBufferPool(), false, PIECE_BYTES);
        Content.copy(
                Content.Source.from(buffers, file, 0, body.length),
                response,
                Callback.from(callback, () -> IO.close(file)));
    }

    /** The file is deleted as soon as it is open, so that nothing remains after a crash. */
    private static SeekableByteChannel nameless(byte[] body) throws IOException {
        Path path = Files.createTempFile("slipway-answer", "");
        SeekableByteChannel file = Files.newByteChannel(
                path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        try {
            ByteBuffer bytes = ByteBuffer.wrap(body);
            while (bytes.hasRemaining()) {
                bytes.limit(Math.min(body.length, bytes.position() + PIECE_BYTES));
                file.write(bytes);
                bytes.limit(body.length);
            }
            return file.position(0);
        } catch (IOException e) {
            IO.close(file);
            throw e;
        }
    }
}
