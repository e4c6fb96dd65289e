package io.slipway.universe.edge.haproxy;

import io.slipway.universe.edge.route.Route;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts the requests for which HAProxy had no server: the failed connections of a backend that no server has. */
final class UnservedCounter {
    private final Map<String, String> services = new HashMap<>();
    private final Map<String, Long> highest = new HashMap<>();

    UnservedCounter(List<Route> routes) {
        routes.stream()
                .filter(route -> route.options().http())
                .forEach(route -> services.put(route.name(), route.service()));
    }

    /** By the id of the service. */
    Map<String, Traffic> read(List<Map<String, String>> rows) {
        Map<String, Long> counts = new HashMap<>();
        for (Map<String, String> row : rows) {
            String service = services.get(row.get("pxname"));
            if (service != null) {
                long failed = ServerCounter.number(row, "econ");
                counts.merge(service, "BACKEND".equals(row.get("svname")) ? failed : -failed, Long::sum);
            }
        }
        Map<String, Traffic> all = new HashMap<>();
        counts.forEach((service, count) -> {
            // Rows are not read at one instant, and a counter that falls would be taken for a new one.
            long requests = highest.merge(service, Math.max(0, count), Math::max);
            all.put(service, new Traffic(1, 0, requests, requests, 0));
        });
        return all;
    }
}
