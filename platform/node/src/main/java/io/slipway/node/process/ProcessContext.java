package io.slipway.node.process;

import io.slipway.events.EventFile;
import io.slipway.http.Admission;
import io.slipway.http.CrossOrigin;
import io.slipway.http.HttpHandler;
import io.slipway.http.MeasuredHandler;
import io.slipway.http.RequestIds;
import io.slipway.http.jetty.HttpServer;
import io.slipway.http.jetty.HttpServerConfig;
import io.slipway.http.jetty.HttpServerException;
import io.slipway.http.paths.PathTable;
import io.slipway.replication.LogException;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.lifecycle.Closers;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.version.Build;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * What all components of a process share: clock, ids, metrics, HTTP ports, and the list of what to close. Used by the
 * thread that starts the process, and at the end by the one that stops it.
 */
public final class ProcessContext implements AutoCloseable {
    /** Metrics of the process and its event loops. */
    public static final List<Meter> METERS = List.of(
            Meter.gauge(
                    "slipway.build.info",
                    "Always 1; the labels say which build this process runs.",
                    "version",
                    "commit"),
            Meter.gauge("loop.mailbox.tasks", "Tasks that wait in the mailbox of an event loop.", "loop"));

    private static final long EVENT_FILE_BYTES = 10 << 20;

    /** Each takes two of the server's threads. */
    private static final int EXTRA_PORTS_MAX = 4;

    private final Distribution distribution;
    private final Clock clock;
    private final PathTable paths;
    private final Ids ids = Ids.secure();
    private final Metrics metrics = new Metrics();
    private final Closers closers = new Closers();

    private ProcessContext(Distribution distribution, Clock clock, PathTable paths) {
        this.distribution = distribution;
        this.clock = clock;
        this.paths = paths;
        metrics.declare(METERS);
        metrics.gauge(
                "slipway.build.info",
                () -> 1,
                "version",
                Build.VERSION,
                "commit",
                Build.own().commit());
    }

    /**
     * Starts a process with a new context.
     *
     * @param paths the paths of the front door, by which requests are counted
     * @param starter starts all components
     * @throws NodeException when it cannot start; what was started is stopped again
     */
    public static <N extends Node> N start(Clock clock, PathTable paths, Function<ProcessContext, N> starter) {
        ProcessContext process = new ProcessContext(Distribution.ofProcess(), clock, paths);
        try {
            return starter.apply(process);
        } catch (NodeException e) {
            process.close();
            throw e;
        } catch (LogException e) {
            process.close();
            throw new NodeException(String.valueOf(e.getMessage()), e);
        } catch (RuntimeException e) {
            process.close();
            throw e;
        }
    }

    /** The files that came with this program. */
    public Distribution distribution() {
        return distribution;
    }

    /** The clock of all event loops. */
    public Clock clock() {
        return clock;
    }

    /** The paths of the front door. */
    public PathTable paths() {
        return paths;
    }

    /** Generates ids and secrets. */
    public Ids ids() {
        return ids;
    }

    /** What {@code /metrics} shows. */
    public Metrics metrics() {
        return metrics;
    }

    /** What is closed when the process stops, last added first. */
    public Closers closers() {
        return closers;
    }

    /** A new event loop. It is closed after everything that is added to {@link #closers} later. */
    public EventLoop loop(String name) {
        ThreadEventLoop loop = closers.add(name, new ThreadEventLoop(name, clock, ThreadEventLoop.DEFAULT_MAILBOX));
        metrics.gauge("loop.mailbox.tasks", loop::waiting, "loop", name);
        return loop;
    }

    /** The context of a component with an event loop of its own. */
    public ComponentContext component(String name, EventLog events) {
        return new ComponentContext(loop(name), ids, metrics, events);
    }

    /** The context of a component with an event loop of its own and no event log. */
    public ComponentContext component(String name) {
        return component(name, EventLog.NONE);
    }

    /** Opens the event log in a home. */
    public EventFile openEventLog(Home home) {
        return closers.add("event log", EventFile.open(home.resolve("logs"), EVENT_FILE_BYTES, clock, metrics));
    }

    /**
     * Opens the port on loopback where an agent serves its tasks.
     *
     * @throws NodeException when the port is not available
     */
    public HttpServer listenForTasks(int port, OverloadLimits limits, HttpHandler handler) {
        return listen(
                HttpServerConfig.on("127.0.0.1", port, Set.of()), limits, CrossOrigin.NONE, handler, "--task-port");
    }

    /**
     * Opens the main port of the process.
     *
     * @throws NodeException when the port is not available
     */
    public HttpServer listen(HttpServerConfig config, OverloadLimits limits, HttpHandler handler) {
        return listen(config, limits, CrossOrigin.NONE, handler);
    }

    /** The same, also for the pages of other sites. */
    public HttpServer listen(HttpServerConfig config, OverloadLimits limits, CrossOrigin sites, HttpHandler handler) {
        return listen(config, limits, sites, handler, "--port");
    }

    /**
     * Opens further ports of the front door, and returns them.
     *
     * @throws NodeException when one is not available
     */
    public static List<Integer> alsoListen(HttpServer server, List<Integer> ports) {
        if (ports.size() > EXTRA_PORTS_MAX) {
            throw new NodeException("--extra-ports " + ports + ": expected at most " + EXTRA_PORTS_MAX + ".");
        }
        try {
            return ports.stream()
                    .distinct()
                    .filter(port -> port != server.port())
                    .map(server::alsoListen)
                    .toList();
        } catch (HttpServerException e) {
            throw new NodeException(e.getMessage() + " (--extra-ports).", e);
        }
    }

    /** @param option the option that sets the port, for the message of an error */
    private HttpServer listen(
            HttpServerConfig config, OverloadLimits limits, CrossOrigin sites, HttpHandler handler, String option) {
        try {
            return closers.add(
                    "server",
                    HttpServer.start(
                            config.withMaxBodiesBytes(limits.bodiesBytes()),
                            handler,
                            safe -> sites.around(measured(safe, limits), config.relayed())));
        } catch (HttpServerException e) {
            throw new NodeException(e.getMessage() + " (" + option + ").", e);
        }
    }

    /** Every response is counted, also a refusal, and carries the id of its request. */
    private HttpHandler measured(HttpHandler safe, OverloadLimits limits) {
        HttpHandler limited = new Admission(safe, limits.requests(), metrics);
        return new MeasuredHandler(
                new RequestIds(limited, ids, request -> RequestRoutes.isProtocol(paths, request)),
                metrics,
                clock,
                RequestRoutes.names(paths));
    }

    /** Writes process id and URL into {@code home}, for commands that look for a running process there. */
    public void announce(Home home, String url) {
        try {
            home.announce(url, clock);
        } catch (IOException e) {
            throw new NodeException("cannot write " + home.resolve("up.json") + ": " + Home.describe(e), e);
        }
    }

    /** The URL of a server with plain HTTP. */
    public static String url(String host, int port) {
        return url("http", host, port);
    }

    /** The URL of a server; an IPv6 address gets its brackets. */
    public static String url(String scheme, String host, int port) {
        return scheme + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    /** Stops everything, last started first. */
    @Override
    public void close() {
        closers.close();
        metrics.close();
    }
}
