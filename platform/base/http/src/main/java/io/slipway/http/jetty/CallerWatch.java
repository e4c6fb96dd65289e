package io.slipway.http.jetty;

import java.io.IOException;
import java.time.Duration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Notices that a client has closed its connection while it waits for a response. Jetty does not read from a connection
 * of HTTP/1 then, so the request would stay open for as long as its server hangs. Thread-safe.
 */
final class CallerWatch {
    private static final Duration PERIOD = Duration.ofSeconds(1);

    private final Request request;
    private final Runnable gone;
    private Scheduler.@Nullable Task next;
    private boolean stopped;
    private boolean consumed;

    CallerWatch(Request request, Runnable gone) {
        this.request = request;
        this.gone = gone;
    }

    /** Only after the whole request has been read. */
    synchronized void start() {
        if (!stopped && next == null) {
            next = request.getComponents().getScheduler().schedule(this::look, PERIOD);
        }
    }

    private void look() {
        if (isClosed()) {
            gone.run();
        }
    }

    private synchronized boolean isClosed() {
        next = null;
        if (stopped) {
            return false;
        }
        try {
            int read = request.getConnectionMetaData()
                    .getConnection()
                    .getEndPoint()
                    .fill(BufferUtil.allocate(1));
            consumed |= read > 0;
            if (read == 0) {
                start();
            }
            return read < 0;
        } catch (IOException e) {
            return true;
        }
    }

    /**
     * Ends it before the response begins. Returns whether it has read a part of a pipelined request: then the
     * connection has to end with the response, and the client repeats that request (RFC 9112 section 9.3.2).
     */
    synchronized boolean stop() {
        stopped = true;
        if (next != null) {
            next.cancel();
        }
        return consumed;
    }
}
