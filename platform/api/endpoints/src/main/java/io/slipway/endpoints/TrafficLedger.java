package io.slipway.endpoints;

import io.slipway.marathonapi.PathId;
import io.slipway.runtime.collections.PersistentMap;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the requests to all tasks, for the history. They are no {@link Watch}: a proxy reports on those up to five
 * times a second, and on all tasks only every few seconds. The id of an app stands for its requests that found no
 * task. Thread-safe.
 */
public final class TrafficLedger {
    /** A little less than the pause between the reports of an idle proxy. */
    private static final long ASK_NANOS = Duration.ofMillis(4_500).toNanos();

    /** After this time all proxies have reported a request. */
    private static final long DELAY_NANOS = Duration.ofSeconds(6).toNanos();

    private static final long FORGET_NANOS = Duration.ofSeconds(30).toNanos();

    /** Keeps a report far below the limit for the body of a request. */
    private static final int TASKS_MAX = 30_000;

    private static final int NEW_TASKS_MAX = 200;

    private final LongSupplier nanos;
    private final Map<String, Reporter> reporters = new HashMap<>();
    private final Map<ProxyKind, Set<String>> tasks = new EnumMap<>(ProxyKind.class);
    private final ArrayDeque<Increase> pending = new ArrayDeque<>();
    private Supplier<PersistentMap<PathId, AppEndpoints>> feed = PersistentMap::of;
    private PersistentMap<PathId, AppEndpoints> apps = PersistentMap.of();
    private long takenNanos;

    /**
     * The requests of one period.
     *
     * @param reporting the kinds of proxies that report; behind the others, requests are not known
     * @param seconds for how long they were counted; 0 if none reports
     */
    public record Period(Map<String, Counts> byTask, Set<ProxyKind> reporting, long seconds) {}

    private record Reading(Counts counts, long nanos) {}

    private record Increase(String task, Counts counts, long fromNanos, long toNanos) {}

    private static final class Reporter {
        private final ProxyKind kind;

        /** The tasks that ran before its first report, whose counters can be of any age. */
        private final Set<String> older;

        private final Map<String, Reading> readings = new HashMap<>();
        private long askedNanos;
        private long heardNanos;
        private OptionalLong countingNanos = OptionalLong.empty();

        Reporter(ProxyKind kind, Set<String> running, Set<String> reported, long now) {
            this.kind = kind;
            older = new HashSet<>(running);
            older.addAll(reported);
            askedNanos = now - ASK_NANOS;
        }
    }

    /** @param nanos a monotonic clock */
    public TrafficLedger(LongSupplier nanos) {
        this.nanos = nanos;
        takenNanos = nanos.getAsLong();
    }

    /** From now on, proxies are asked about the tasks of these apps. */
    public synchronized void follow(EndpointFeed endpoints) {
        feed = endpoints::apps;
    }

    private Set<String> tasks(ProxyKind kind) {
        return tasks.computeIfAbsent(kind, any -> new HashSet<>());
    }

    private void catchUp() {
        PersistentMap<PathId, AppEndpoints> present = feed.get();
        apps.changesTo(present, (id, before, after) -> {
            forEachTask(before, (kind, task) -> tasks(kind).remove(task));
            forEachTask(after, (kind, task) -> tasks(kind).add(task));
        });
        apps = present;
    }

    private static void forEachTask(@Nullable AppEndpoints app, BiConsumer<ProxyKind, String> action) {
        if (app == null
                || app.definitions(one -> ProxyKind.of(one).stream().anyMatch(ProxyKind::counts))
                        .isEmpty()) {
            return;
        }
        for (AppEndpoints.Version version : app.versions()) {
            ProxyKind.of(version.app()).stream().filter(ProxyKind::counts).forEach(kind -> {
                action.accept(kind, version.app().id().toString());
                version.endpoints().forEach(one -> action.accept(kind, one.taskId()));
            });
        }
    }

    /** Takes a report, and returns it without the tasks that only the ledger has asked for. */
    public synchronized Map<String, TaskTraffic> report(
            String proxy, ProxyKind kind, Map<String, TaskTraffic> report, Set<String> watched) {
        if (!kind.counts()) {
            return report;
        }
        long now = nanos.getAsLong();
        catchUp();
        forget(now);
        Reporter reporter =
                reporters.computeIfAbsent(proxy, any -> new Reporter(kind, tasks(kind), report.keySet(), now));
        reporter.heardNanos = now;
        if (reporter.countingNanos.isEmpty() && !report.isEmpty()) {
            reporter.countingNanos = OptionalLong.of(now);
        }
        Map<String, TaskTraffic> rest = new HashMap<>();
        report.forEach((task, traffic) -> {
            if (!traffic.equals(TaskTraffic.NONE)) {
                count(reporter, task, traffic.counts(), now);
            }
            if (watched.contains(task) || !tasks(kind).contains(task)) {
                rest.put(task, traffic);
            }
        });
        return rest;
    }

    private void count(Reporter reporter, String task, Counts counts, long now) {
        Reading last = reporter.readings.get(task);
        if (last == null) {
            // In HAProxy a new task inherits the counters of the one that had its slot.
            boolean inherits = reporter.kind == ProxyKind.EDGE || reporter.older.contains(task);
            last = new Reading(inherits ? counts : Counts.NONE, now - ASK_NANOS);
        }
        Counts added = counts.since(last.counts());
        if (added.requests() > 0) {
            pending.add(new Increase(task, added, last.nanos(), now));
        }
        reporter.readings.put(task, new Reading(counts, now));
    }

    private void forget(long now) {
        reporters.values().removeIf(reporter -> now - reporter.heardNanos > FORGET_NANOS);
        while (!pending.isEmpty() && now - pending.getFirst().toNanos() > FORGET_NANOS) {
            pending.removeFirst();
        }
    }

    /** The tasks that a proxy's next report should have beside the watched ones: all of its kind, or only new ones. */
    public synchronized List<String> ask(String proxy) {
        Reporter reporter = reporters.get(proxy);
        long now = nanos.getAsLong();
        if (reporter == null) {
            return List.of();
        }
        catchUp();
        Set<String> running = tasks(reporter.kind);
        if (now - reporter.askedNanos < ASK_NANOS) {
            return running.stream()
                    .filter(task -> !reporter.readings.containsKey(task))
                    .limit(NEW_TASKS_MAX)
                    .toList();
        }
        reporter.askedNanos = now;
        reporter.readings
                .entrySet()
                .removeIf(one -> now - one.getValue().nanos() > FORGET_NANOS && !running.contains(one.getKey()));
        return running.stream().limit(TASKS_MAX).toList();
    }

    /**
     * The requests since the last call, a few seconds late. Those of a report are spread over the time that it covers,
     * so that a constant load looks constant, however many reports fall into a period.
     */
    public synchronized Period take() {
        long now = nanos.getAsLong();
        forget(now);
        long end = now - DELAY_NANOS;
        Map<String, Counts> taken = new HashMap<>();
        for (int left = pending.size(); left > 0; left--) {
            Increase one = pending.removeFirst();
            double share = (double) (end - one.fromNanos()) / Math.max(1, one.toNanos() - one.fromNanos());
            Counts part = part(one.counts(), share);
            if (part.requests() == 0) {
                pending.add(one);
                continue;
            }
            taken.merge(one.task(), part, Counts::plus);
            if (!part.equals(one.counts())) {
                pending.add(new Increase(one.task(), one.counts().since(part), end, one.toNanos()));
            }
        }
        return period(taken, end);
    }

    private Period period(Map<String, Counts> taken, long end) {
        Set<ProxyKind> kinds = EnumSet.noneOf(ProxyKind.class);
        long longest = 0;
        for (Reporter reporter : reporters.values()) {
            long seconds = Math.round(Math.min(end - takenNanos, end - reporter.countingNanos.orElse(end)) / 1e9);
            if (seconds > 1) { // rounding would distort a shorter time
                kinds.add(reporter.kind);
                longest = Math.max(longest, seconds);
            }
        }
        takenNanos = end;
        return new Period(longest == 0 ? Map.of() : taken, kinds, longest);
    }

    private static Counts part(Counts all, double share) {
        long requests = Math.round(all.requests() * Math.max(0, Math.min(1, share)));
        double whole = (double) requests / all.requests();
        return new Counts(requests, Math.round(all.errors() * whole), Math.round(all.millis() * whole));
    }
}
