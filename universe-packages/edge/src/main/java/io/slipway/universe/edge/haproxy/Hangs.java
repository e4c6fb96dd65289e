package io.slipway.universe.edge.haproxy;

import io.slipway.universe.edge.route.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds servers that accept connections and answer nothing. The kernel of a frozen host passes TCP checks, and its
 * agent runs no health check. Only a server whose requests are stuck is probed, so a working one gets no further
 * requests. Pure, and not thread-safe.
 */
final class Hangs {
    private static final long STUCK_NANOS = Duration.ofSeconds(1).toNanos();

    private Map<Route.Server, Seen> seen = Map.of();

    /** The slots whose checks are switched off, so that they stay down. */
    private final Set<String> held = new HashSet<>();

    private static final class Seen {
        String backend = "";
        String slot = "";
        boolean up;
        long begun;
        long responses;
        long progressNanos;
        long probedNanos;

        /** The requests that had begun when it last answered a probe: these are only slow. */
        long excused = -1;

        boolean hangs;

        Seen(long nanos) {
            progressNanos = nanos;
            probedNanos = nanos;
        }

        void read(Map<String, String> row, long nanos) {
            long total = ServerCounter.responses(row);
            hangs &= total <= responses;
            if (total != responses || ServerCounter.number(row, "scur") == 0) {
                progressNanos = nanos;
            }
            responses = total;
            begun = ServerCounter.number(row, "stot");
            backend = row.getOrDefault("pxname", "");
            slot = slot(row);
            up = isUp(row);
        }

        boolean isSuspect(long nanos) {
            return hangs || (up && begun != excused && nanos - progressNanos >= STUCK_NANOS);
        }
    }

    /** The probe is plain HTTP/1. A release that divides requests must see those that hang. */
    static boolean watches(Route route) {
        Route.Options options = route.options();
        return options.http() && !options.h2() && options.tls().isEmpty() && !route.isDivided();
    }

    private static String slot(Map<String, String> row) {
        return row.get("pxname") + "/" + row.get("svname");
    }

    private static boolean isUp(Map<String, String> row) {
        return row.getOrDefault("status", "").startsWith("UP");
    }

    /**
     * Returns the servers to probe, first those that have waited longest for it.
     *
     * @param servers those of the watched routes, by {@code backend/server}
     */
    List<Route.Server> suspects(List<Map<String, String>> rows, Map<String, Route.Server> servers, long nanos) {
        Map<Route.Server, Seen> next = new LinkedHashMap<>();
        for (Map<String, String> row : rows) {
            Route.Server server = servers.get(slot(row));
            if (server != null && !row.getOrDefault("status", "").startsWith("MAINT")) {
                Seen one = seen.getOrDefault(server, new Seen(nanos));
                one.read(row, nanos);
                next.put(server, one);
            }
        }
        seen = next;
        return next.entrySet().stream()
                .filter(one -> one.getValue().isSuspect(nanos))
                .sorted(Comparator.comparingLong(one -> one.getValue().probedNanos - nanos))
                .map(Map.Entry::getKey)
                .toList();
    }

    void probed(Route.Server server, boolean answered, long nanos) {
        Seen one = seen.get(server);
        if (one != null) {
            one.hangs = !answered;
            one.excused = one.begun;
            one.probedNanos = nanos;
        }
    }

    /**
     * Returns the commands for the runtime API. No more servers are taken out than still work: overloaded ones look
     * the same, and the rest would get their load.
     */
    List<String> commands() {
        Map<String, Integer> room = new HashMap<>();
        seen.values().stream()
                .filter(one -> one.up && !one.hangs)
                .forEach(one -> room.merge(one.backend, 1, Integer::sum));
        List<String> commands = new ArrayList<>();
        Set<String> released = new HashSet<>(held);
        for (Seen one : seen.values()) {
            if (one.hangs && room.merge(one.backend, -1, Integer::sum) >= 0) {
                released.remove(one.slot);
                if (held.add(one.slot) || one.up) {
                    commands.add("disable health " + one.slot);
                    commands.add("set server " + one.slot + " health down");
                }
            }
        }
        held.removeAll(released);
        released.forEach(slot -> commands.add("enable health " + slot));
        return commands;
    }

    /** A new worker checks all its slots. */
    void reloaded() {
        held.clear();
    }

    /** The backends that have a server which passes its check and does not hang. */
    Set<String> working(List<Map<String, String>> rows) {
        Set<String> hanging = seen.values().stream()
                .filter(one -> one.hangs)
                .map(one -> one.slot)
                .collect(Collectors.toSet());
        return rows.stream()
                .filter(row -> !"BACKEND".equals(row.get("svname")) && isUp(row) && !hanging.contains(slot(row)))
                .map(row -> row.getOrDefault("pxname", ""))
                .collect(Collectors.toSet());
    }
}
