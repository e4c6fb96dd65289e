package io.slipway.http.jetty;

import io.slipway.http.StreamQueue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.function.Consumer;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Writes one stream; each write is sent immediately. Thread-safe. */
final class StreamWriter implements StreamQueue.Writer {
    private static final Logger LOG = LoggerFactory.getLogger(StreamWriter.class);
    private static final Duration WATCH_PERIOD = Duration.ofMillis(500);
    private static final int READ_BYTES = 256;

    private final Request request;
    private final Response response;
    private final Callback callback;
    private volatile boolean writeFailed;
    private final EndPoint connection;
    private final Scheduler timers;
    private volatile boolean ended;
    private boolean droppedInput;

    StreamWriter(Request request, Response response, Callback callback) {
        this.request = request;
        this.response = response;
        this.callback = callback;
        connection = request.getConnectionMetaData().getConnection().getEndPoint();
        timers = request.getComponents().getScheduler();
    }

    @Override
    public void write(byte[] bytes, Consumer<@Nullable Throwable> done) {
        response.write(false, ByteBuffer.wrap(bytes), Callback.from(() -> done.accept(null), problem -> {
            writeFailed = true;
            done.accept(problem);
        }));
    }

    @Override
    public void abort() {
        connection.close();
    }

    /** Polls: Jetty does not read during a response, and an interest in input could not be withdrawn at its end. */
    @Override
    public void watchClient(Runnable left) {
        if (hasClientLeft()) {
            left.run();
        } else if (!ended) {
            timers.schedule(() -> watchClient(left), WATCH_PERIOD);
        }
    }

    private synchronized boolean hasClientLeft() {
        try {
            int read = ended ? 0 : connection.fill(BufferUtil.allocate(READ_BYTES));
            droppedInput |= read > 0;
            return read < 0;
        } catch (IOException e) {
            return true;
        }
    }

    /** Leaves the input to Jetty. Returns false if the start of a further request is missing from it. */
    private synchronized boolean stopWatching() {
        ended = true;
        return !droppedInput;
    }

    @Override
    public void end(String failure) {
        boolean reusable = stopWatching();
        if (failure.isEmpty()) {
            response.write(true, null, reusable ? callback : Callback.from(this::abort, callback));
            return;
        }
        // Each closed tab of the web UI leaves a stream.
        LOG.atLevel(writeFailed ? Level.DEBUG : Level.INFO)
                .log(
                        "stream {} to {} ended: {}",
                        request.getHttpURI().getPath(),
                        Request.getRemoteAddr(request),
                        failure);
        callback.failed(new IOException(failure));
    }
}
