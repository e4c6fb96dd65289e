package io.slipway.universe.kafkaconnect;

import io.slipway.client.json.Json;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Pause;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Restarts a connector when an endpoint in its settings has another address, such as after a failover: Connect only
 * resolves references when a connector starts. Each worker restarts the connectors that it runs. For one thread.
 */
final class EndpointWatch {
    private static final Duration EVERY = Duration.ofSeconds(5);
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{endpoint:([^}:]+/[^}:]+):(?:host|port)}");

    private final UnaryOperator<String> address;
    private final Consumer<String> restart;
    private final Map<String, Map<String, String>> seen = new HashMap<>();

    EndpointWatch(UnaryOperator<String> address, Consumer<String> restart) {
        this.address = address;
        this.restart = restart;
    }

    static void start(WorkerProbe probe, ClusterValues values) {
        EndpointWatch watch = new EndpointWatch(values::address, probe::restart);
        Daemons.start("endpoints", () -> {
            while (true) {
                Pause.unlessInterrupted(EVERY);
                try {
                    watch.round(probe.settingsAndStatus(), probe.own().getAuthority());
                } catch (RuntimeException e) {
                    System.err.println("cannot look for moved endpoints yet: " + e.getMessage());
                }
            }
        });
    }

    /** @param connectors by name, with their {@code info} and {@code status} */
    void round(Json connectors, String worker) {
        seen.keySet().retainAll(connectors.fields().keySet());
        connectors.fields().forEach((name, connector) -> {
            Map<String, String> before = seen.getOrDefault(name, Map.of());
            Map<String, String> now = new HashMap<>();
            REFERENCE
                    .matcher(connector.at("info", "config").toString())
                    .results()
                    .map(found -> found.group(1))
                    .distinct()
                    .forEach(path -> now.put(path, addressOrNone(path)));
            boolean moved = now.entrySet().stream()
                    .anyMatch(one -> !one.getValue().isEmpty()
                            && !one.getValue().equals(before.getOrDefault(one.getKey(), one.getValue())));
            if (moved
                    && connector.at("status", "connector", "worker_id").text("").equals(worker)) {
                System.err.println("restarting the connector " + name + " for the addresses " + now);
                restart.accept(name);
            }
            seen.put(name, now);
        });
    }

    /** A connector that has started while no node ran has failed, so the return of a node counts as a change. */
    private String addressOrNone(String path) {
        try {
            return address.apply(path);
        } catch (IllegalStateException e) {
            return "";
        }
    }
}
