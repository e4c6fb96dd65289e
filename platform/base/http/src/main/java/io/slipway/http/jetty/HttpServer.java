package io.slipway.http.jetty;

import io.slipway.http.HeadAsGet;
import io.slipway.http.HttpHandler;
import io.slipway.http.MemoryGate;
import io.slipway.http.SafeHandler;
import io.slipway.http.SidePort;
import io.slipway.http.SiteGuard;
import io.slipway.http.TemporaryErrorPages;
import java.io.IOException;
import java.net.BindException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.http.UriCompliance.Violation;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An HTTP/1.1 server with optional TLS. Every request passes the {@link SiteGuard}; errors of the handler are converted
 * by a {@link SafeHandler}. Handlers are called on the server's threads and can respond on any thread. Thread-safe.
 */
public final class HttpServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HttpServer.class);
    private static final int REQUEST_HEADER_MAX_BYTES = 16 * 1024;

    /** Connections are distributed over these threads, so that a slow handler only delays some. */
    private static final int SELECTORS = 3;

    /** The maximum number of connections waiting to be accepted; the system may have a lower limit. */
    private static final int BACKLOG = 1024;

    /** Requests in progress can use a fourth of the heap. */
    private static final int REQUESTS_SHARE = 4;

    /** Large responses that are being sent can use a twelfth of the heap. */
    private static final int ANSWERS_SHARE = 12;

    /** How long a request that needs much memory waits for others to finish. */
    private static final Duration HEAVY_PATIENCE = Duration.ofSeconds(10);

    /** A stop does not wait for idle connections. */
    private static final long SHUTDOWN_IDLE_MS = 50;

    /**
     * Allows paths that Jetty refuses by default: app ids in paths start with a slash ({@code /v2/apps//shop/web}) or
     * are encoded ({@code %2Fshop%2Fweb}), and browsers do not encode some characters such as a bar. This is safe,
     * because no handler protects paths by their undecoded prefix.
     */
    private static final UriCompliance PATHS = UriCompliance.DEFAULT.with(
            "slipway",
            Violation.AMBIGUOUS_EMPTY_SEGMENT,
            Violation.AMBIGUOUS_PATH_SEPARATOR,
            Violation.AMBIGUOUS_PATH_ENCODING,
            Violation.ILLEGAL_PATH_CHARACTERS);

    private final HttpServerConfig config;
    private final Server server;
    private final ServerConnector connector;
    private final RequestHandler handler;

    private HttpServer(HttpServerConfig config, Server server, ServerConnector connector, RequestHandler handler) {
        this.config = config;
        this.server = server;
        this.connector = connector;
        this.handler = handler;
    }

    /**
     * Starts the server.
     *
     * @throws HttpServerException if the address or port is not available
     */
    public static HttpServer start(HttpServerConfig config, HttpHandler handler) {
        return start(config, handler, UnaryOperator.identity());
    }

    /**
     * Starts the server.
     *
     * @param around wraps everything that responds, including the site guard and the error handling; must not fail
     * @throws HttpServerException if the address or port is not available
     */
    public static HttpServer start(HttpServerConfig config, HttpHandler handler, UnaryOperator<HttpHandler> around) {
        QueuedThreadPool threads = new QueuedThreadPool(config.maxThreads(), Math.min(4, config.maxThreads()));
        threads.setName("http");
        threads.setDaemon(true);
        Server server = new Server(threads);
        server.setStopTimeout(config.stopTimeout().toMillis());
        server.setErrorHandler(new JsonErrors());

        ServerConnector connector = connector(server, config, config.port(), 1, SELECTORS);
        server.addConnector(connector);

        long heap = Runtime.getRuntime().maxMemory();
        HttpHandler safe = new SafeHandler(new SiteGuard(config.allowedHosts(), new HeadAsGet(handler)));
        HttpHandler gate = new MemoryGate(safe, heap / REQUESTS_SHARE, HEAVY_PATIENCE, threads);
        RequestHandler requests =
                new RequestHandler(new TemporaryErrorPages(around.apply(gate)), config, heap / ANSWERS_SHARE);
        server.setHandler(new GracefulHandler(requests));
        open(connector, server);
        HttpServer started = new HttpServer(config, server, connector, requests);
        LOG.info(
                "listening on {}:{}{}",
                config.host(),
                started.port(),
                config.tls().isPresent() ? ", with TLS" : "");
        return started;
    }

    /**
     * Serves at a further port too, with the same handler, TLS and limits. Returns that port.
     *
     * @throws HttpServerException if it is not available
     */
    public int alsoListen(int port) {
        return add(connector(server, config, port, 1, 1));
    }

    /**
     * As {@link #alsoListen}, until {@link #closeSidePort}. Requests at this port have a {@link SidePort} attached.
     *
     * @throws HttpServerException if it is not available
     */
    public synchronized int openSidePort(int port, SidePort mark) {
        ServerConnector side = connector(server, config, port, 0, 1);
        side.addBean(mark);
        int opened = add(side);
        addThreads(1); // its selector keeps one
        return opened;
    }

    /** Ends its connections too. */
    public synchronized void closeSidePort(SidePort mark) {
        for (Connector side : server.getConnectors()) {
            if (mark.equals(side.getBean(SidePort.class))) {
                server.removeConnector(side);
                addThreads(-1);
            }
        }
    }

    private void addThreads(int count) {
        QueuedThreadPool threads = (QueuedThreadPool) server.getThreadPool();
        threads.setMaxThreads(threads.getMaxThreads() + count);
    }

    private int add(ServerConnector further) {
        try {
            further.open();
            server.addConnector(further);
            server.manage(further);
            further.start();
        } catch (Exception e) {
            further.close();
            throw new HttpServerException(explain(further, e), e);
        }
        LOG.info("listening on {}:{} too", config.host(), further.getLocalPort());
        return further.getLocalPort();
    }

    private static ServerConnector connector(
            Server server, HttpServerConfig config, int port, int acceptors, int selectors) {
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setRequestHeaderSize(REQUEST_HEADER_MAX_BYTES);
        http.setUriCompliance(PATHS);
        ServerConnector connector = new ServerConnector(server, acceptors, selectors, connections(config, http));
        connector.setHost(config.host());
        connector.setPort(port);
        connector.setAcceptQueueSize(BACKLOG);
        connector.setIdleTimeout(config.idleTimeout().toMillis());
        connector.setShutdownIdleTimeout(SHUTDOWN_IDLE_MS);
        return connector;
    }

    private static ConnectionFactory[] connections(HttpServerConfig config, HttpConfiguration http) {
        HttpConnectionFactory plain = new HttpConnectionFactory(http);
        return config.tls().map(tls -> TlsConnections.factories(tls, plain)).orElseGet(() ->
                new ConnectionFactory[] {plain});
    }

    /** Binds the port before any thread starts, so that nothing has to be cleaned up if it is not available. */
    private static void open(ServerConnector connector, Server server) {
        try {
            connector.open();
            server.start();
        } catch (Exception e) {
            connector.close();
            stopQuietly(server);
            throw new HttpServerException(explain(connector, e), e);
        }
    }

    private static String explain(ServerConnector connector, Exception failure) {
        String where = "cannot listen on " + connector.getHost() + ":" + connector.getPort() + ": ";
        Throwable cause = failure instanceof IOException && failure.getCause() != null ? failure.getCause() : failure;
        String text = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
        if (cause instanceof BindException && text.contains("in use")) {
            return where + "the port is in use, perhaps by another instance of this program; `ss -ltnp 'sport = :"
                    + connector.getPort()
                    + "'` shows the process. Stop it, or choose another port (0 for any free one)";
        }
        if (text.contains("permission denied")) {
            return where + "this user may not use that port; choose one above 1023";
        }
        if (text.contains("cannot assign") || cause instanceof UnresolvedAddressException) {
            return where + "this machine does not have that address; choose one from `ip address`, or 127.0.0.1";
        }
        return where + cause;
    }

    /** The port of this server. */
    public int port() {
        return connector.getLocalPort();
    }

    /** Refuses new requests, ends the streams, and waits for requests in progress, at most as long as configured. */
    @Override
    public void close() {
        handler.endStreams();
        stopQuietly(server);
    }

    private static void stopQuietly(Server server) {
        try {
            server.stop();
        } catch (Exception e) {
            LOG.warn("cannot stop the HTTP server cleanly", e);
        }
    }
}
