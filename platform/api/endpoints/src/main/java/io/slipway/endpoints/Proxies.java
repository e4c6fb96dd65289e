package io.slipway.endpoints;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.Timestamps;
import io.slipway.runtime.codes.FaultCode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the leader knows of all proxies. Components name the tasks that they want to know about. Each proxy asks for
 * that list, and reports on it with its next request. A proxy that stops asking is forgotten, unless its own task still
 * runs. Nothing is durable: a new leader hears from all proxies within seconds. Thread-safe.
 */
public final class Proxies {
    /** A proxy that has had its answer for this long, and has not asked again, counts as gone. */
    public static final Duration SILENCE = Duration.ofSeconds(5);

    /** How long a stop or a release waits for proxies to acknowledge a change. */
    public static final Duration ACKNOWLEDGEMENT = Duration.ofSeconds(10);

    /** For so long a silent proxy whose task runs is taken to be busy, and stops wait for it beyond their limit. */
    public static final Duration BUSY = Duration.ofSeconds(60);

    private final LongSupplier nanos;
    private final TrafficLedger ledger;
    private final RouteAnswers answers;
    private final Predicate<String> runs;
    private final Map<String, List<Watch>> byOwner = new HashMap<>();
    private final Map<ProxyKind, List<Watch>> byKind = new EnumMap<>(ProxyKind.class);
    private final Map<String, Proxy> proxies = new TreeMap<>();
    private final Map<String, Counts> totals = new HashMap<>();
    private final List<Consumer<ProxyKind>> listeners = new CopyOnWriteArrayList<>();

    /** How soon a proxy has to report again. */
    public enum Pace {
        /** A stop or a release waits for it. */
        AWAITED,
        /** Its requests are being counted. */
        COUNTING,
        /** Only when other tasks are watched. */
        IDLE
    }

    /**
     * What a load balancer reports about itself.
     *
     * @param task the task that it runs in; may be empty
     * @param faults all that it cannot do, the refusals included
     * @param backends what its own checks say about each app that it routes
     */
    public record About(String task, List<Refusal> refusals, List<Fault> faults, List<Backends> backends) {
        /** Creates a report without the results of checks. */
        public About(String task, List<Refusal> refusals, List<Fault> faults) {
            this(task, refusals, faults, List.of());
        }

        /** Without faults. */
        public About(String task, List<Refusal> refusals) {
            this(task, refusals, List.of());
        }

        /** Of other proxies. */
        public static final About NOTHING = new About("", List.of());
    }

    /**
     * Something that a load balancer cannot do.
     *
     * @param app whose route it leaves out; empty for a fault of the load balancer itself
     * @param critical whether it cannot apply its configuration
     * @param code the text of a {@link FaultCode}
     * @param service the one that does not get the claim
     * @param claim the host with its path, or the port, that is taken or lacks a certificate
     */
    public record Fault(
            String app,
            String reason,
            boolean critical,
            Optional<String> code,
            Optional<String> service,
            Optional<String> claim) {
        /** Whether it has this code and is about this claim. */
        public boolean is(FaultCode kind, String about) {
            return code.equals(Optional.of(kind.text())) && claim.equals(Optional.of(about));
        }
    }

    /**
     * Whether a load balancer reaches an app.
     *
     * @param failure names a route of the app that has no working backend; empty if the app is served
     */
    public record Backends(String app, String failure) {}

    /** @param due when it should have asked again, in nanoseconds */
    private record Proxy(String name, ProxyKind kind, Map<String, TaskTraffic> tasks, About about, long due) {
        TaskTraffic of(String task) {
            return tasks.getOrDefault(task, TaskTraffic.NONE);
        }

        boolean hasReported(Watch watch) {
            return tasks.containsKey(watch.task());
        }

        boolean agrees(Watch watch) {
            return hasReported(watch) && of(watch.task()).weight() == watch.weight();
        }
    }

    /** @param nanos a monotonic clock */
    public Proxies(LongSupplier nanos) {
        this(nanos, task -> false);
    }

    /** @param runs whether a task runs; called on any thread */
    public Proxies(LongSupplier nanos, Predicate<String> runs) {
        this.runs = runs;
        this.nanos = nanos;
        this.ledger = new TrafficLedger(nanos);
        this.answers = new RouteAnswers(nanos);
    }

    /** The requests to all tasks, watched or not. */
    public TrafficLedger ledger() {
        return ledger;
    }

    /** What the clients of each route have got. */
    public RouteAnswers routes() {
        return answers;
    }

    /** Replaces the tasks that one component wants to know about. */
    public void watch(String owner, List<Watch> watches) {
        List<ProxyKind> changed = new ArrayList<>();
        synchronized (this) {
            if (watches.equals(byOwner.getOrDefault(owner, List.of()))) {
                return;
            }
            byOwner.put(owner, List.copyOf(watches));
            for (ProxyKind kind : ProxyKind.values()) {
                List<Watch> own = all().filter(watch -> watch.kinds().contains(kind))
                        .filter(watch -> kind.counts() || watch.purpose() != Watch.Purpose.COUNT)
                        .toList();
                if (!own.equals(watches(kind))) {
                    byKind.put(kind, own);
                    changed.add(kind);
                }
            }
            totals.keySet().retainAll(Set.copyOf(all().map(Watch::task).toList()));
        }
        changed.forEach(kind -> listeners.forEach(listener -> listener.accept(kind)));
    }

    private Stream<Watch> all() {
        return byOwner.values().stream().flatMap(List::stream);
    }

    private List<Watch> watches(ProxyKind kind) {
        return byKind.getOrDefault(kind, List.of());
    }

    /** Calls a listener when the tasks or weights for a kind of proxies have changed. It must not block. */
    public void onChange(Consumer<ProxyKind> listener) {
        listeners.add(listener);
    }

    /** The tasks that proxies of this kind report on. */
    public synchronized Set<String> wanted(ProxyKind kind) {
        return new TreeSet<>(watches(kind).stream().map(Watch::task).toList());
    }

    /** Takes a report that is only about tasks. */
    public Pace report(String id, String name, ProxyKind kind, Map<String, TaskTraffic> tasks) {
        return report(id, name, kind, tasks, About.NOTHING);
    }

    /**
     * Takes a report.
     *
     * @param id tells it from all other proxies, and from its earlier processes
     * @param name for messages, such as its host
     * @param tasks an entry for each task that it was asked about
     */
    public synchronized Pace report(
            String id, String name, ProxyKind kind, Map<String, TaskTraffic> tasks, About about) {
        proxies.values().removeIf(proxy -> !isPresent(proxy));
        if (!about.task().isEmpty() && !proxies.containsKey(id)) { // it replaces an earlier process in its task
            proxies.values().removeIf(proxy -> proxy.about().task().equals(about.task()));
        }
        Proxy next = new Proxy(name, kind, Map.copyOf(tasks), about, nanos.getAsLong() + SILENCE.toNanos());
        Proxy before = proxies.put(id, next);
        for (String task : before == null || !kind.counts() ? Set.<String>of() : wanted(kind)) {
            if (before != null && before.tasks().containsKey(task) && tasks.containsKey(task)) {
                totals.merge(task, next.of(task).counts().since(before.of(task).counts()), Counts::plus);
            }
        }
        List<Watch> own = watches(kind);
        if (own.stream().anyMatch(watch -> isAwaited(next, watch))) {
            return Pace.AWAITED;
        }
        return kind.counts() && own.stream().anyMatch(watch -> watch.purpose() != Watch.Purpose.DRAIN)
                ? Pace.COUNTING
                : Pace.IDLE;
    }

    private static boolean isAwaited(Proxy proxy, Watch watch) {
        return switch (watch.purpose()) {
            case DRAIN -> !proxy.agrees(watch) || proxy.of(watch.task()).open() > 0;
            case RELEASE -> !proxy.agrees(watch);
            case COUNT -> !proxy.hasReported(watch);
        };
    }

    /** A proxy gets its answer after this time at the latest, and is silent until then. */
    public synchronized void answers(String id, Duration after) {
        long due = nanos.getAsLong() + after.plus(SILENCE).toNanos();
        proxies.computeIfPresent(
                id, (any, proxy) -> new Proxy(proxy.name(), proxy.kind(), proxy.tasks(), proxy.about(), due));
    }

    private boolean isPresent(Proxy proxy) {
        return !isSilent(proxy)
                || (!proxy.about().task().isEmpty() && runs.test(proxy.about().task()));
    }

    private boolean isSilent(Proxy proxy) {
        return proxy.due() - nanos.getAsLong() <= 0;
    }

    /** Whether a proxy that may lead to a task has fallen silent less than {@link #BUSY} ago. */
    public synchronized boolean isBusy(Watch task) {
        return present(task.kinds())
                .anyMatch(proxy -> isSilent(proxy) && nanos.getAsLong() - proxy.due() < BUSY.toNanos());
    }

    private Stream<Proxy> present(Set<ProxyKind> kinds) {
        return proxies.values().stream().filter(proxy -> kinds.contains(proxy.kind()) && isPresent(proxy));
    }

    private List<String> names(Set<ProxyKind> kinds, Predicate<Proxy> which) {
        return present(kinds)
                .filter(which)
                .map(proxy -> proxy.kind().text() + " on " + proxy.name())
                .sorted()
                .toList();
    }

    /** The first few names, for a message. */
    public static String listed(List<String> names) {
        int shown = Math.min(3, names.size());
        return String.join(", ", names.subList(0, shown))
                + (names.size() > shown ? " and " + (names.size() - shown) + " more" : "");
    }

    /** How many proxies there are. */
    public synchronized int size() {
        return proxies.size();
    }

    /** The tasks that proxies of this kind are to take out, because they will be stopped. */
    public synchronized Set<String> draining(ProxyKind kind) {
        return Set.copyOf(watches(kind).stream()
                .filter(watch -> watch.purpose() == Watch.Purpose.DRAIN)
                .map(Watch::task)
                .toList());
    }

    /** The proxies that have not confirmed that a task gets no new requests. */
    public synchronized List<String> sending(Watch drained) {
        return names(drained.kinds(), proxy -> isSilent(proxy) || !proxy.agrees(drained));
    }

    /** The requests and connections to a task that have not ended. */
    public synchronized long open(Watch task) {
        return present(task.kinds())
                .mapToLong(proxy -> proxy.of(task.task()).open())
                .sum();
    }

    /** The proxies that have not confirmed the weights of an app's tasks. One that uses none of them is not meant. */
    public synchronized List<String> behind(List<Watch> app) {
        return names(Set.of(ProxyKind.values()), proxy -> {
            List<Watch> own = app.stream()
                    .filter(watch -> watch.kinds().contains(proxy.kind()))
                    .toList();
            boolean leads =
                    own.stream().anyMatch(watch -> proxy.of(watch.task()).weight() > 0);
            return !own.stream().allMatch(leads ? proxy::agrees : proxy::hasReported);
        });
    }

    /**
     * What all load balancers report about themselves. The checks of a silent one are out of date, and left out. An app
     * whose backends work has a failure too if its clients get no good answers.
     */
    public synchronized List<About> balancers() {
        return present(Set.of(ProxyKind.EDGE))
                .map(proxy -> new About(
                        proxy.about.task,
                        proxy.about.refusals,
                        proxy.about.faults,
                        isSilent(proxy)
                                ? List.of()
                                : proxy.about.backends.stream()
                                        .map(this::withAnswers)
                                        .toList()))
                .toList();
    }

    private Backends withAnswers(Backends checked) {
        return checked.failure().isEmpty() ? new Backends(checked.app(), answers.failure(checked.app())) : checked;
    }

    /**
     * The last report of a load balancer.
     *
     * @param served the watched tasks to which it sends requests
     */
    public record EdgeReport(String host, About about, Set<String> served) {}

    /** The reports of the load balancers that have not fallen silent. */
    public synchronized List<EdgeReport> edges() {
        return present(Set.of(ProxyKind.EDGE))
                .filter(proxy -> !isSilent(proxy))
                .map(proxy -> new EdgeReport(
                        proxy.name(),
                        proxy.about(),
                        Set.copyOf(proxy.tasks().keySet().stream()
                                .filter(task -> proxy.of(task).weight() > 0)
                                .toList())))
                .toList();
    }

    /** Why a load balancer leaves out a version of an app; empty if none does. */
    public synchronized Optional<String> refusal(PathId app, Instant configuredAt) {
        return present(Set.of(ProxyKind.EDGE))
                .flatMap(proxy -> proxy.about().refusals().stream()
                        .filter(one -> one.app().equals(app.toString())
                                && one.configuredAt().equals(Timestamps.format(configuredAt)))
                        .map(one ->
                                "edge on " + proxy.name() + " refuses the new version of " + app + ": " + one.reason()))
                .findFirst();
    }

    /** Whether a proxy that counts requests leads to one of these tasks. Otherwise no requests means no data. */
    public synchronized boolean isCounted(Collection<String> tasks) {
        return present(Set.of(ProxyKind.FRONT_DOOR, ProxyKind.EDGE))
                .anyMatch(
                        proxy -> tasks.stream().anyMatch(task -> proxy.of(task).weight() > 0));
    }

    /** The requests to a task through all proxies, since it is watched. */
    public synchronized Counts counts(String task) {
        return totals.getOrDefault(task, Counts.NONE);
    }
}
