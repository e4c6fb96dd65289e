package io.slipway.pipeline.timeseries.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

/**
 * Pods with 100 series each, as a collector sends them: 50 pods in a request, and in each round one pod in a hundred
 * has a new name.
 */
final class Pods implements LiveInput {
    private static final int SERIES = 100;
    private static final int IN_REQUEST = 50;
    private static final int LIFE_ROUNDS = 100;
    private static final int SERVICES = 20;
    private static final long MINUTE_MS = 60_000;
    private static final List<String> CODES = List.of("200", "302", "404", "500");
    private static final List<String> METHODS = List.of("GET", "PUT", "POST", "HEAD", "DELETE");
    private static final List<String> BOUNDS =
            List.of("0.005", "0.01", "0.025", "0.05", "0.1", "0.25", "0.5", "1", "5", "+Inf");

    private final List<Side> sides;
    private final int count;
    private final long intervalMs;
    private final boolean oneMetric;
    private final long startMs = System.currentTimeMillis() / 1000 * 1000 + 250;
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(2);
    private final List<Future<?>> streams = new ArrayList<>();

    private Pods(List<Side> sides, int count, Duration interval, boolean oneMetric) {
        this.sides = sides;
        this.count = count;
        this.oneMetric = oneMetric;
        intervalMs = interval.toMillis();
        for (Side side : sides) {
            var next = new AtomicLong();
            Runnable post = () -> Side.ok(Side.send(side.port, "/write?precision=ms", request(next.getAndIncrement())));
            streams.add(timer.scheduleAtFixedRate(post, 0, intervalMs / requests(), TimeUnit.MILLISECONDS));
        }
    }

    /** Each pod has 20 counters, 40 buckets of histograms and 40 gauges, every 10 s. */
    static Pods ofServices(List<Side> sides, int count) {
        return new Pods(sides, count, Duration.ofSeconds(10), false);
    }

    /** All series belong to one metric, and have a point every two minutes. */
    static Pods ofOneMetric(List<Side> sides, int count) {
        return new Pods(sides, count, Duration.ofMinutes(2), true);
    }

    private int requests() {
        return count / IN_REQUEST;
    }

    private String request(long number) {
        long round = number / requests();
        int first = (int) (number % requests()) * IN_REQUEST;
        long atMs = startMs + number * intervalMs / requests();
        var random = new SplittableRandom(number);
        var lines = new StringBuilder();
        for (int pod = first; pod < first + IN_REQUEST; pod++) {
            String tags = ",pod=" + name(pod, round) + ",service=svc-" + pod % SERVICES + " value=";
            long age = (round + pod) % LIFE_ROUNDS;
            for (int series = 0; series < SERIES; series++) {
                lines.append(head(series)).append(tags).append(value(series, age, random));
                lines.append(' ').append(atMs).append('\n');
            }
        }
        return lines.toString();
    }

    private static String name(int pod, long round) {
        return "pod-" + pod + "-" + (round + pod) / LIFE_ROUNDS;
    }

    private String head(int series) {
        if (oneMetric) {
            return "wide,k=" + series;
        }
        if (series < 20) {
            return "http_requests_total,code=" + CODES.get(series % 4) + ",method=" + METHODS.get(series / 4);
        }
        return series < 60
                ? "http_seconds_bucket,le=" + BOUNDS.get(series % 10) + ",route=/api/v" + series / 10
                : "gauge_" + (series - 60);
    }

    private static String value(int series, long age, SplittableRandom random) {
        return series < 60
                ? Long.toString((20 * age + random.nextInt(2)) * (series % 10 + 1))
                : Double.toString(random.nextInt(10_000) / 100.0);
    }

    @Override
    public String title() {
        return count * SERIES + " series";
    }

    @Override
    public Map<String, IntFunction<String>> queries() {
        Map<String, IntFunction<String>> queries = new LinkedHashMap<>();
        if (oneMetric) {
            queries.put("one series", number -> recent("wide{k=\"" + number % SERIES + "\"," + pod(number) + "}"));
        } else {
            queries.put(
                    "one series",
                    number -> recent("http_requests_total{code=\"200\",method=\"GET\"," + pod(number) + "}"));
            queries.put("all metrics of one pod", number -> recent("{" + pod(number) + "}"));
            queries.put("quantile of one service", number -> quantile("service=\"svc-" + number % SERVICES + "\""));
            queries.put("quantile of all", number -> quantile(""));
            queries.put("sum of all rates", number -> recent("sum by (service) (rate(http_requests_total[1m]))"));
            queries.put("top five of all rates", number -> recent("topk(5, rate(http_requests_total[1m]))"));
        }
        queries.put("values of a label", number -> "/api/v1/label/pod/values?start=" + startMs / 1000);
        return queries;
    }

    /** Selects a pod of the first round, and another for each number. */
    private String pod(int number) {
        return "pod=\"" + name((int) (number * 7919L % count), 0) + "\"";
    }

    private static String quantile(String selector) {
        return recent("histogram_quantile(0.99, sum by (le) (rate(http_seconds_bucket{" + selector + "}[1m])))");
    }

    /** The last five minutes, in steps of 15 s. */
    private static String recent(String text) {
        return new RangeQuery(text, text, System.currentTimeMillis() - 5 * MINUTE_MS, 15_000, 21, 0, 0).path();
    }

    @Override
    public void verify() throws IOException {
        assertThat(streams.stream().filter(Future::isDone))
                .as("collectors that gave up")
                .isEmpty();
        // VictoriaMetrics hides the latest points from queries.
        long endMs = System.currentTimeMillis() / 1000 * 1000 - MINUTE_MS;
        String text = "sum(sum_over_time(" + (oneMetric ? "wide{k=\"70\"}" : "http_requests_total") + "[2m]))";
        var query = new RangeQuery(text, text, endMs - MINUTE_MS, MINUTE_MS, 2, 1, 1e-9);
        query.compare(
                Side.ok(sides.get(0).get(query.path())), Side.ok(sides.get(1).get(query.path())));
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
