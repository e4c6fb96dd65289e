package io.slipway.universe.edge.haproxy;

import io.slipway.universe.edge.route.Route;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The fixed servers of one backend, which tasks take and leave without a reload. Servers are never deleted, because
 * HAProxy 2.6 can crash then. Pure, and not thread-safe.
 */
final class Slots {
    private static final int LEAST = 8;

    private final String backend;
    private final Map<Route.Server, Integer> used = new LinkedHashMap<>();

    /** The one that has been free for longest comes first. */
    private final Deque<Integer> free = new ArrayDeque<>();

    /** With room for twice as many tasks, as an update may need. */
    Slots(Route route) {
        this.backend = route.name();
        int size = Math.max(LEAST, 4 * Integer.highestOneBit(route.servers().size()));
        IntStream.rangeClosed(1, size).forEach(free::add);
        route.servers().forEach(server -> used.computeIfAbsent(server, any -> free.remove()));
    }

    /** As lines of a configuration. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        used.forEach((server, slot) -> lines.add("server s" + slot + " " + server));
        free.forEach(slot -> lines.add("server s" + slot + " 0.0.0.0:80 disabled"));
        return lines;
    }

    /**
     * Returns the commands for the runtime API: first those that add. Open connections stay with a task that leaves.
     *
     * @param busy whether {@code backend/server} still has connections
     */
    List<String> change(List<Route.Server> wanted, Predicate<String> busy) {
        List<String> commands = new ArrayList<>();
        for (Route.Server server : wanted) {
            Optional<Integer> slot = used.containsKey(server)
                    ? Optional.empty()
                    : free.stream().filter(one -> !busy.test(name(one))).findFirst();
            slot.ifPresent(one -> {
                free.remove(one);
                used.put(server, one);
                commands.add("set server " + name(one) + " addr " + server.ip() + " port " + server.port());
                commands.add("set server " + name(one) + " state ready");
            });
        }
        Set<Route.Server> staying = Set.copyOf(wanted);
        // Without room the reload replaces them, so that there is no moment without any.
        for (Route.Server server : holds(wanted) ? List.copyOf(used.keySet()) : List.<Route.Server>of()) {
            if (!staying.contains(server)) {
                free.add(Objects.requireNonNull(used.remove(server)));
                commands.add("set server " + name(free.getLast()) + " state maint");
            }
        }
        return commands;
    }

    boolean holds(List<Route.Server> servers) {
        return used.keySet().containsAll(servers);
    }

    private String name(int slot) {
        return backend + "/s" + slot;
    }
}
