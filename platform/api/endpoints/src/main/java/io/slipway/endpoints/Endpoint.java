package io.slipway.endpoints;

import java.util.List;
import java.util.Map;

/**
 * A task that serves requests, or served them until a moment ago.
 *
 * @param taskId the task; of a pod the first that runs, which stands for the whole instance
 * @param host name or address of its agent
 * @param ports its host ports in the order of the app's ports; -1 for a port that only its container has
 * @param state whether it should get requests
 * @param weight its share of the requests, in relation to the others that get any: 1 to {@link #WEIGHT_MAX}
 * @param containers the running tasks of a pod by the names of their containers; empty for an app
 * @param index its number among the instances of its app
 * @param address its address on the container network; empty without one
 */
public record Endpoint(
        String taskId,
        String host,
        List<Integer> ports,
        State state,
        int weight,
        Map<String, String> containers,
        int index,
        String address) {
    /** The weight of all endpoints, unless a release divides the requests. */
    public static final int WEIGHT = 100;

    /** The highest weight that HAProxy accepts. */
    public static final int WEIGHT_MAX = 256;

    /** Whether an endpoint should get requests; an earlier state is preferred to a later one. */
    public enum State {
        /** It runs, and passes its health checks if it has any. */
        READY,
        /** It runs, but its health checks have not reported yet, or it has not passed its readiness check. */
        UNCHECKED,
        /** It fails a health check. */
        UNHEALTHY,
        /** It is about to be stopped. */
        STOPPING,
        /** A release gives its version no requests, whatever its health. */
        STANDBY
    }

    /** Copies the collections. */
    public Endpoint {
        ports = List.copyOf(ports);
        containers = Map.copyOf(containers);
    }

    /** One with the usual weight. */
    public Endpoint(String taskId, String host, List<Integer> ports, State state) {
        this(taskId, host, ports, state, WEIGHT);
    }

    /** One that is not on the container network. */
    public Endpoint(
            String taskId,
            String host,
            List<Integer> ports,
            State state,
            int weight,
            Map<String, String> containers,
            int index) {
        this(taskId, host, ports, state, weight, containers, index, "");
    }

    /** The first instance. */
    public Endpoint(
            String taskId, String host, List<Integer> ports, State state, int weight, Map<String, String> containers) {
        this(taskId, host, ports, state, weight, containers, 0);
    }

    /** One of an app. */
    public Endpoint(String taskId, String host, List<Integer> ports, State state, int weight) {
        this(taskId, host, ports, state, weight, Map.of());
    }

    /** All tasks of its instance. They share its state and weight. */
    public List<String> tasks() {
        return containers.isEmpty()
                ? List.of(taskId)
                : containers.values().stream().sorted().toList();
    }
}
