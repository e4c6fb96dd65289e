package io.slipway.routing;

import io.slipway.endpoints.Counts;
import io.slipway.endpoints.Endpoint;
import io.slipway.endpoints.TaskTraffic;
import io.slipway.http.Servers;
import io.slipway.routing.ServiceRoute.Backend;
import io.slipway.runtime.time.Clock;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a backend of one service for each request: of those in the best state the one with the fewest open requests,
 * so that a hanging one gets no more; if equal, the one that was chosen longest ago.
 *
 * <p>While a release divides the requests, the backends take turns by their weights instead.
 *
 * <p>A backend that refuses connections, does not respond, or fails several times in a row comes last for a while. The
 * time grows with each failure, from {@link #OUT} to {@link #OUT_MAX}. It comes last but stays in the list: if all of
 * them fail, each is still tried. After that time it gets one request at a time, until it has answered.
 *
 * <p>A request counts as failed also if its client gives up, or its response is overdue. Thread-safe.
 */
final class Balancer {
    static final Duration OUT = Duration.ofMillis(250);
    static final Duration OUT_MAX = Duration.ofSeconds(10);

    /** A backend that has been asked and has said nothing for this long is taken for dead. */
    static final Duration SILENCE = Duration.ofSeconds(2);

    /** A single status such as 500 may be the fault of the request. */
    static final int ERRORS_MAX = 5;

    /** How many backends are tried for one request. */
    private static final int TRIES_MAX = 10;

    private final Clock clock;
    private final Map<String, Load> loads = new HashMap<>();
    private long turns;

    /** The {@link Load#due} of the last chosen backend. */
    private double present;

    Balancer(Clock clock) {
        this.clock = clock;
    }

    /** What is known of a backend. Guarded by the balancer. */
    private static final class Load {
        private int requests;
        private long lastTurn;
        private int errors;
        private int failures;
        private long outUntilNanos;
        private Counts counts = Counts.NONE;

        /** When it is its turn, on a clock that advances by the inverse of its weight with each of its requests. */
        private double due;

        /** The requests that are not counted yet. */
        private final Set<Try> unanswered = new HashSet<>();

        /** The first request since it last answered or failed. */
        private @Nullable Try asked;

        private long lastAskedNanos;

        boolean isOut(long now) {
            return failures > 0 && (outUntilNanos - now > 0 || !unanswered.isEmpty());
        }

        boolean isSilent(long now) {
            return asked != null && now - asked.begin >= SILENCE.toNanos() && now - lastAskedNanos < OUT_MAX.toNanos();
        }
    }

    /**
     * The backends for one request, the best first.
     *
     * @param client always gets the same backend while that is in as good a state as others; null for any backend
     */
    Servers choose(List<Backend> backends, @Nullable String client) {
        return new Choice(List.copyOf(backends), client);
    }

    /** Of routes to versions with different options, the one with the backend whose turn it is. */
    synchronized ServiceRoute route(List<ServiceRoute> routes, String client) {
        List<Backend> all = ServiceRoute.backendsOf(routes);
        boolean sticky = routes.stream().anyMatch(route -> route.labels().sticky());
        return all.stream()
                .min(order(all, sticky ? client : null))
                .flatMap(best -> routes.stream()
                        .filter(route -> route.backends().contains(best))
                        .findFirst())
                .orElse(routes.get(0));
    }

    /** Each backend is tried once, then the best one again: perhaps only its connection was broken. */
    private final class Choice implements Servers {
        private final List<Backend> backends;
        private final @Nullable String client;
        private final Set<URI> tried = new HashSet<>();
        private int tries;

        Choice(List<Backend> backends, @Nullable String client) {
            this.backends = backends;
            this.client = client;
        }

        @Override
        public Optional<Attempt> next() {
            if (backends.isEmpty() || tries++ >= Math.min(TRIES_MAX, backends.size() + 1)) {
                return Optional.empty();
            }
            if (tried.size() == backends.size()) {
                tried.clear();
            }
            return Optional.of(best(backends, tried, client));
        }
    }

    private Comparator<Backend> order(List<Backend> backends, @Nullable String client) {
        long now = clock.nanoTime();
        Comparator<Backend> order = Comparator.comparing(Backend::state)
                .thenComparing(backend -> load(backend).isOut(now));
        if (client != null) {
            order = order.thenComparingDouble(backend -> distance(backend, client));
        } else if (isDivided(backends)) {
            order = order.thenComparingDouble(this::nextTurn);
        } else {
            // Only here: it may just be slow, and sticky clients and the checks of a release have to stay with it.
            order = order.thenComparing(backend -> load(backend).isSilent(now))
                    .thenComparingInt(backend -> load(backend).requests)
                    .thenComparingLong(backend -> load(backend).lastTurn);
        }
        return order;
    }

    private synchronized Servers.Attempt best(List<Backend> backends, Set<URI> tried, @Nullable String client) {
        Backend best = backends.stream()
                .filter(backend -> !tried.contains(backend.address()))
                .min(order(backends, client))
                .orElseThrow();
        tried.add(best.address());
        Load load = load(best);
        load.requests++;
        load.lastTurn = ++turns;
        if (client == null) {
            load.due = nextTurn(best);
            present = load.due;
        }
        Try attempt = new Try(best, load);
        load.unanswered.add(attempt);
        load.asked = load.asked == null ? attempt : load.asked;
        load.lastAskedNanos = attempt.begin;
        return attempt;
    }

    private static boolean isDivided(List<Backend> backends) {
        return backends.stream().anyMatch(backend -> backend.weight() != Endpoint.WEIGHT);
    }

    /** One that was away does not catch up. */
    private double nextTurn(Backend backend) {
        return Math.max(present, load(backend).due + 1.0 / backend.weight());
    }

    private Load load(Backend backend) {
        return loads.computeIfAbsent(backend.task(), unused -> new Load());
    }

    /** When backends come or go, only their clients get another one (rendezvous hashing). */
    private static double distance(Backend backend, String client) {
        int hash = (backend.address() + " " + client).hashCode() * 0x9E3779B9;
        hash = (hash ^ (hash >>> 15)) * 0x85EBCA6B;
        return -Math.log((Integer.toUnsignedLong(hash ^ (hash >>> 13)) + 0.5) / 0x1p32) / backend.weight();
    }

    /** What it knows of those of {@code tasks} that are backends or still have requests. */
    synchronized Map<String, TaskTraffic> traffic(List<Backend> backends, Set<String> tasks) {
        Optional<Endpoint.State> best = backends.stream().map(Backend::state).min(Comparator.naturalOrder());
        Map<String, TaskTraffic> known = new HashMap<>();
        loads.values().stream()
                .flatMap(load -> load.unanswered.stream())
                .filter(Try::isOverdue)
                .toList()
                .forEach(late -> late.count(true));
        loads.forEach((task, load) -> known.put(task, new TaskTraffic(0, load.requests, load.counts)));
        backends.stream()
                .filter(backend -> best.equals(Optional.of(backend.state())))
                .forEach(backend -> known.merge(
                        backend.task(), new TaskTraffic(backend.weight(), 0, Counts.NONE), TaskTraffic::plus));
        known.keySet().retainAll(tasks);
        return known;
    }

    synchronized boolean isIdle() {
        return loads.values().stream().allMatch(load -> load.requests == 0);
    }

    /** Drops what is known of all others, except those with open requests. */
    synchronized void keep(List<Backend> backends) {
        Set<String> tasks = backends.stream().map(Backend::task).collect(Collectors.toSet());
        loads.entrySet().removeIf(load -> load.getValue().requests == 0 && !tasks.contains(load.getKey()));
    }

    private final class Try implements Servers.Attempt {
        private final Backend backend;
        private final Load load;
        private final AtomicBoolean over = new AtomicBoolean();
        private final long begin = clock.nanoTime();

        private OptionalLong sentNanos = OptionalLong.empty();

        Try(Backend backend, Load load) {
            this.backend = backend;
            this.load = load;
        }

        @Override
        public URI server() {
            return backend.address();
        }

        @Override
        public void sent() {
            synchronized (Balancer.this) {
                sentNanos = OptionalLong.of(clock.nanoTime());
            }
        }

        private boolean isOverdue() {
            return sentNanos.isPresent()
                    && clock.nanoTime() - sentNanos.getAsLong()
                            >= backend.responseTime().toNanos();
        }

        @Override
        public void answered(int status) {
            synchronized (Balancer.this) {
                count(status >= 500);
                load.asked = null;
                load.errors = status >= 500 ? load.errors + 1 : 0;
                if (load.errors >= ERRORS_MAX) {
                    putOut();
                } else if (load.errors == 0) {
                    load.failures = 0;
                }
            }
        }

        @Override
        public void failed() {
            synchronized (Balancer.this) {
                count(true);
                putOut();
                if (sentNanos.isEmpty() && clock.nanoTime() - begin >= SILENCE.toNanos()) {
                    // Each further try would cost a client as much time.
                    load.outUntilNanos = clock.nanoTime() + OUT_MAX.toNanos();
                }
                load.asked = null;
            }
        }

        private void count(boolean error) {
            if (!load.unanswered.remove(this)) {
                return;
            }
            long millis = Math.round((clock.nanoTime() - begin) / 1e6);
            load.counts = load.counts.plus(new Counts(1, error ? 1 : 0, millis));
        }

        private void putOut() {
            long out = OUT.toNanos() << Math.min(load.failures, 10);
            load.failures++;
            load.errors = 0;
            load.outUntilNanos = clock.nanoTime() + Math.min(out, OUT_MAX.toNanos());
        }

        @Override
        public void ended() {
            if (over.compareAndSet(false, true)) {
                synchronized (Balancer.this) {
                    load.requests--;
                    if (sentNanos.isPresent()) {
                        count(true);
                    }
                    load.unanswered.remove(this);
                }
            }
        }
    }
}
