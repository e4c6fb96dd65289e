package io.slipway.installerchecks;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Sends one request after the other to a host name at edge. None is repeated. */
final class Visitors implements AutoCloseable {
    private static final int PAUSE_MILLIS = 50;
    private static final int LIMIT_MILLIS = 30_000;

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final List<String> answers = new CopyOnWriteArrayList<>();

    Visitors(String edge, String host) {
        var unused = thread.scheduleWithFixedDelay(
                () -> answers.add(visit(edge, host)), 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Returns the body of a good response, and otherwise its first line or the error. */
    static String visit(String edge, String host) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(edge, 80), LIMIT_MILLIS);
            socket.setSoTimeout(LIMIT_MILLIS);
            socket.getOutputStream().write(("GET / HTTP/1.0\r\nHost: " + host + "\r\n\r\n").getBytes(US_ASCII));
            String response = new String(socket.getInputStream().readAllBytes(), US_ASCII);
            return response.matches("(?s)HTTP/1.[01] 200 .*\r\n\r\n.*")
                    ? response.substring(response.indexOf("\r\n\r\n")).strip()
                    : response.lines().findFirst().orElse("no response");
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** Stops after the present request, and returns all answers in their order. */
    List<String> leave() throws InterruptedException {
        thread.shutdown();
        if (!thread.awaitTermination(2L * LIMIT_MILLIS, TimeUnit.MILLISECONDS)) {
            throw new AssertionError("the last request has not ended");
        }
        return List.copyOf(answers);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
