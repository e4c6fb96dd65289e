package io.slipway.pipeline.timeseries.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A port that Jetty serves, with a thread for each request. The JDK's server cannot tell that a client has left. */
final class Listener implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);

    /** Far more than the lanes hold, so that threads are left for health checks and refusals. */
    private static final int MAX_THREADS = 1024;

    /** A dashboard can put thousands of label values into a URL. */
    private static final int MAX_HEADER_BYTES = 384 * 1024;

    private static final long IDLE_MS = 60_000;

    /** Answers a request. */
    @FunctionalInterface
    interface Responder {
        void handle(Exchange exchange) throws IOException;
    }

    private final Server server;
    private final ServerConnector connector;

    /** @throws UncheckedIOException if the port is not available */
    Listener(String host, int port) {
        var threads = new QueuedThreadPool(MAX_THREADS, 2, 10_000);
        threads.setName("http");
        threads.setDaemon(true);
        threads.setMaxEvictCount(MAX_THREADS);
        threads.setStopTimeout(200);
        server = new Server(threads, new ScheduledExecutorScheduler("http-timer", true), null);
        var http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setRequestHeaderSize(MAX_HEADER_BYTES);
        // A path can end with any name of a metric. Logins and endpoints see the same decoded path.
        http.setUriCompliance(UriCompliance.UNSAFE);
        connector = new ServerConnector(server, 0, 1, new HttpConnectionFactory(http));
        connector.setHost(host);
        connector.setPort(port);
        connector.setAcceptQueueSize(MAX_THREADS);
        connector.setIdleTimeout(IDLE_MS);
        server.addConnector(connector);
        try {
            connector.open();
        } catch (IOException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            String reason = Objects.requireNonNullElse(cause.getMessage(), "the name is unknown");
            throw new UncheckedIOException("cannot listen on " + host + ":" + port + ": " + reason, e);
        }
    }

    void start(Responder responder) {
        server.setHandler(new Handler.Abstract() {
            @Override
            public boolean handle(
                    org.eclipse.jetty.server.Request request,
                    org.eclipse.jetty.server.Response response,
                    Callback callback) {
                request.addIdleTimeoutListener(timeout -> false); // a client that waits for us is not idle
                serve(responder, new Exchange(request, response), callback);
                return true;
            }
        });
        LifeCycle.start(server);
    }

    private static void serve(Responder responder, Exchange exchange, Callback callback) {
        try {
            if (exchange.kind() != Kind.QUERY) {
                exchange.connection().setIdleTimeout(0); // its other end may be a pager, or a slow pipe
            }
            responder.handle(exchange);
            exchange.connection().setIdleTimeout(IDLE_MS);
            callback.succeeded();
        } catch (IOException e) {
            LOG.debug("the client of {} disconnected: {}", exchange.path(), e.getMessage());
            abort(exchange, callback, e);
        } catch (RuntimeException e) {
            LOG.error("{} failed after a part of the response", exchange.path(), e);
            abort(exchange, callback, e);
        }
    }

    /** Closes the connection, so that the client knows that the end is missing. */
    private static void abort(Exchange exchange, Callback callback, Exception cause) {
        exchange.connection().close();
        callback.failed(new EofException(cause));
    }

    int port() {
        return connector.getLocalPort();
    }

    @Override
    public void close() {
        LifeCycle.stop(server);
    }
}
