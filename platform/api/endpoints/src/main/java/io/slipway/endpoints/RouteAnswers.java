package io.slipway.endpoints;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** The answers that the clients of load balancers have got in the last minutes. Thread-safe. */
public final class RouteAnswers {
    /** With the time that a problem needs to be confirmed, this makes a minute. */
    private static final long FAILING_NANOS = Duration.ofSeconds(45).toNanos();

    private static final long KEPT_NANOS = Duration.ofMinutes(2).toNanos();
    private static final long SAMPLE_NANOS = Duration.ofSeconds(1).toNanos();

    /** Fewer requests decide nothing. */
    public static final int FEW = 5;

    /** With more answers from 400 to 499 for each failure, the failures are not the rule. */
    public static final int REJECTED_PER_FAILURE = 5;

    private final LongSupplier nanos;
    private final Map<String, Map<String, History>> byApp = new HashMap<>();

    /**
     * What a load balancer reports about a route.
     *
     * @param route its first host, or its port
     * @param answers since its last report
     * @param open the requests that wait for an answer
     */
    public record Report(String app, String route, Answers answers, long open) {}

    private record Sample(long nanos, Answers answers) {}

    private static final class History {
        private final Deque<Sample> samples = new ArrayDeque<>();
        private long heardNanos;
        private OptionalLong openNanos = OptionalLong.empty();

        /** The answers since nearly all began to fail. */
        private Answers streak = Answers.NONE;

        private long firstFailureNanos;
        private long lastFailureNanos;
        private long sinceLastFailure;

        void add(Report report, long now) {
            heardNanos = now;
            openNanos = report.open() > 0 ? OptionalLong.of(now) : openNanos;
            Sample last = samples.peekLast();
            samples.add(
                    last != null && now - last.nanos() < SAMPLE_NANOS
                            ? new Sample(
                                    last.nanos(), samples.removeLast().answers().plus(report.answers()))
                            : new Sample(now, report.answers()));
            samples.removeIf(sample -> now - sample.nanos() > KEPT_NANOS);
            follow(report.answers(), now);
        }

        private void follow(Answers more, long now) {
            if (now - lastFailureNanos > KEPT_NANOS) {
                streak = Answers.NONE;
            }
            firstFailureNanos = streak.failed() == 0 ? now : firstFailureNanos;
            lastFailureNanos = more.failed() > 0 ? now : lastFailureNanos;
            // A scanner's 404s must not hide the failures of everybody else, nor make a few errors an outage.
            sinceLastFailure = more.failed() > 0 && more.failed() >= more.good() ? 0 : sinceLastFailure + more.good();
            streak = streak.plus(more);
            if (streak.failed() == 0
                    || sinceLastFailure >= FEW
                    || streak.good() > 1 + (streak.good() + streak.failed()) / 10
                    || streak.rejected() > REJECTED_PER_FAILURE * (streak.failed() + FEW)) {
                streak = Answers.NONE;
            }
        }

        boolean isFailing(long now) {
            return streak.failed() >= FEW
                    && streak.rejected() <= REJECTED_PER_FAILURE * streak.failed()
                    && lastFailureNanos - firstFailureNanos >= FAILING_NANOS
                    && now - lastFailureNanos <= KEPT_NANOS;
        }
    }

    /** @param nanos a monotonic clock */
    public RouteAnswers(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Takes what one load balancer has reported. It leaves out idle routes. */
    public synchronized void add(List<Report> reports) {
        long now = nanos.getAsLong();
        reports.forEach(report -> byApp.computeIfAbsent(report.app(), any -> new TreeMap<>())
                .computeIfAbsent(report.route(), any -> new History())
                .add(report, now));
        byApp.values().forEach(routes -> routes.values().removeIf(route -> now - route.heardNanos > KEPT_NANOS));
        byApp.values().removeIf(Map::isEmpty);
    }

    /** Names a route of an app whose requests have nearly all failed for a while; empty if it has none. */
    public synchronized String failure(String app) {
        return byApp.getOrDefault(app, Map.of()).entrySet().stream()
                .filter(route -> route.getValue().isFailing(nanos.getAsLong()))
                .map(route ->
                        "nearly all requests for " + route.getKey() + " get a status of 500 or more, or no answer")
                .findFirst()
                .orElse("");
    }

    /** What the routes of an app have answered in the last time, up to two minutes. */
    public synchronized Map<String, Answers> within(String app, Duration time) {
        long since = nanos.getAsLong() - time.toNanos();
        Map<String, Answers> all = new TreeMap<>();
        byApp.getOrDefault(app, Map.of())
                .forEach((name, route) -> all.put(
                        name,
                        route.samples.stream()
                                .filter(sample -> sample.nanos() - since >= 0)
                                .map(Sample::answers)
                                .reduce(Answers.NONE, Answers::plus)));
        return all;
    }

    /** Whether a request for a route has waited for its answer in the last time. */
    public synchronized boolean hasWaited(String app, String route, Duration time) {
        History history = byApp.getOrDefault(app, Map.of()).get(route);
        return history != null && history.openNanos.stream().anyMatch(at -> nanos.getAsLong() - at <= time.toNanos());
    }
}
