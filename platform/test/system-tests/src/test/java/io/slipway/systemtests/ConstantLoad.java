package io.slipway.systemtests;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Requests through several proxies, each on a new connection: for each proxy a quick client and one with slow requests.
 */
final class ConstantLoad implements AutoCloseable {
    private final Map<String, LongAdder> answers = new ConcurrentHashMap<>();
    private final List<Thread> clients = new ArrayList<>();
    private volatile boolean running = true;

    /** @param urls by the names of their proxies */
    ConstantLoad(Map<String, String> urls) {
        this(urls, connection -> {});
    }

    /** @param prepare changes each request */
    ConstantLoad(Map<String, String> urls, Consumer<HttpURLConnection> prepare) {
        urls.forEach((proxy, url) -> Stream.of("/", "/slow")
                .forEach(path -> clients.add(new Thread(() -> {
                    while (running) {
                        answers.computeIfAbsent(proxy + " " + get(url + path, prepare), any -> new LongAdder())
                                .increment();
                        LockSupport.parkNanos(20_000_000);
                    }
                }))));
        clients.forEach(Thread::start);
    }

    /** The status and the body, or the failure. */
    static String get(String url) {
        return get(url, connection -> {});
    }

    static String get(String url, Consumer<HttpURLConnection> prepare) {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(url).toURL().openConnection();
            connection.setRequestProperty("Connection", "close");
            connection.setReadTimeout(60_000);
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(0); // a POST in this mode is never repeated
            prepare.accept(connection);
            int status = connection.getResponseCode();
            try (InputStream body = status == 200 ? connection.getInputStream() : connection.getErrorStream()) {
                return status + " " + (body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            return e + " at " + url;
        }
    }

    /** How many answers, as {@code proxy status body}, have this form. */
    long count(String pattern) {
        return answers.entrySet().stream()
                .filter(one -> one.getKey().matches("(?s)" + pattern))
                .mapToLong(one -> one.getValue().sum())
                .sum();
    }

    /** Requests without an answer from the app. */
    long lost() {
        return count(".*") - count("\\S+ (200 .*|500 errors.*)");
    }

    @Override
    public void close() {
        running = false;
        try {
            for (Thread client : clients) {
                client.join();
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String toString() {
        return new TreeMap<>(answers).toString();
    }
}
