package io.slipway.pipeline.timeseries.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Hosts that each post 20 fields every 10 s in a request of their own, as Telegraf does. They have an hour's past. */
final class Hosts implements LiveInput {

    private static final int FIELDS = 20;
    private static final long INTERVAL_MS = 10_000;
    private static final long MINUTE_MS = 60_000;
    private static final long HOUR_MS = 3_600_000;

    private final List<Side> sides;
    private final int count;
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(64);
    private final List<Future<?>> streams = new ArrayList<>();

    Hosts(List<Side> sides, int count) {
        this.sides = sides;
        this.count = count;
        long nowMs = System.currentTimeMillis() / INTERVAL_MS * INTERVAL_MS;
        for (long minute = nowMs - HOUR_MS - 2 * MINUTE_MS; minute < nowMs; minute += MINUTE_MS) {
            var lines = new StringBuilder();
            for (long atMs = minute; atMs < minute + MINUTE_MS; atMs += INTERVAL_MS) {
                for (int host = 0; host < count; host++) {
                    lines.append(line(host, atMs));
                }
            }
            sides.forEach(side -> post(side, lines.toString()));
        }
        for (Side side : sides) {
            IntStream.range(0, count).forEach(host -> start(side, host, new AtomicLong(nowMs)));
        }
    }

    /** Both sides get each time once, also if a timer is late, because VictoriaMetrics would count it twice. */
    private void start(Side side, int host, AtomicLong nextMs) {
        Runnable post = () -> {
            var lines = new StringBuilder();
            do {
                lines.append(line(host, nextMs.getAndAdd(INTERVAL_MS)));
            } while (nextMs.get() <= System.currentTimeMillis() - INTERVAL_MS);
            post(side, lines.toString());
        };
        streams.add(timer.scheduleAtFixedRate(post, host * INTERVAL_MS / count, INTERVAL_MS, TimeUnit.MILLISECONDS));
    }

    private static void post(Side side, String lines) {
        Side.ok(Side.send(side.port, "/write?precision=ms", lines));
    }

    private static String line(int host, long atMs) {
        var random = new SplittableRandom(atMs + host);
        var fields = new StringJoiner(",", "host,dc=dc" + host % 4 + ",site=h" + host + " ", " " + atMs + "\n");
        for (int field = 0; field < FIELDS; field++) {
            fields.add("f" + field + "=" + random.nextInt(10_000) / 100.0);
        }
        return fields.toString();
    }

    @Override
    public String title() {
        return count + " hosts";
    }

    @Override
    public Map<String, IntFunction<String>> queries() {
        return Map.of(
                "last hour, " + count + " series",
                number -> hour("host_f" + number % FIELDS, System.currentTimeMillis(), 15_000 + number % 4 * 5000)
                        .path());
    }

    private RangeQuery hour(String text, long endMs, long stepMs) {
        return new RangeQuery(text, text, endMs - HOUR_MS, stepMs, (int) (HOUR_MS / stepMs) + 1, count, 1e-9);
    }

    @Override
    public void verify() throws IOException {
        assertThat(streams.stream().filter(Future::isDone).limit(3))
                .as("hosts that gave up")
                .isEmpty();
        // VictoriaMetrics hides the latest points from queries.
        long endMs = System.currentTimeMillis() / MINUTE_MS * MINUTE_MS - MINUTE_MS - 5000;
        RangeQuery query = hour("sum_over_time(host_f7[1m])", endMs, MINUTE_MS);
        query.compare(
                Side.ok(sides.get(0).get(query.path())), Side.ok(sides.get(1).get(query.path())));
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
