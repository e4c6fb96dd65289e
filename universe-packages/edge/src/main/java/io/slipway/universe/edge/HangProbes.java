package io.slipway.universe.edge;

import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Clock;
import io.slipway.universe.edge.route.Route;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Sends a request to each task whose requests are stuck, and tells edge which ones answer. For one thread. */
final class HangProbes {
    private static final byte[] REQUEST =
            "OPTIONS * HTTP/1.0\r\nUser-Agent: slipway-edge\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final int ANSWER_MS = 1500;
    private static final long PAUSE_MS = 500;
    private static final int AT_ONCE = 64;

    /** The pause is at least so many times as long as reading the statistics, which grow with the routes. */
    private static final int RESTRAINT = 10;

    private final Edge edge;

    HangProbes(Edge edge) {
        this.edge = edge;
    }

    /** Runs one round, and returns the milliseconds until the next. */
    long round() throws IOException, InterruptedException {
        long start = Clock.system().nanoTime();
        List<Route.Server> suspects = edge.avoidHangs(Map.of());
        long tookMs = Duration.ofNanos(Clock.system().nanoTime() - start).toMillis();
        Map<Route.Server, Boolean> answers = new ConcurrentHashMap<>();
        List<Thread> probes = suspects.stream()
                .limit(AT_ONCE)
                .map(server -> Daemons.start("probe", () -> answers.put(server, answers(server))))
                .toList();
        for (Thread probe : probes) {
            probe.join();
        }
        if (!answers.isEmpty()) {
            List<Route.Server> unused = edge.avoidHangs(answers);
        }
        return Math.max(PAUSE_MS, RESTRAINT * Math.min(tookMs, PAUSE_MS));
    }

    /** Any reaction counts. A task that refuses connections is left to HAProxy's check. */
    private static boolean answers(Route.Server server) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(server.ip(), server.port()), ANSWER_MS);
            socket.setSoTimeout(ANSWER_MS);
            socket.getOutputStream().write(REQUEST);
            int unused = socket.getInputStream().read();
            return true;
        } catch (IOException e) {
            return !(e instanceof SocketTimeoutException);
        }
    }
}
