package io.slipway.endpoints;

import java.util.List;

/**
 * A task that serves requests, or served them until a moment ago.
 *
 * @param taskId the task
 * @param host name or address of its agent
 * @param ports its host ports in the order of the app's ports; -1 for a port that only its container has
 * @param state whether it should get requests
 */
public record Endpoint(String taskId, String host, List<Integer> ports, State state) {
    /** Whether an endpoint should get requests; an earlier state is preferred to a later one. */
    public enum State {
        /** It runs, and passes its health checks if it has any. */
        READY,
        /** It runs, but its health checks have not reported yet, or it has not passed its readiness check. */
        UNCHECKED,
        /** It fails a health check. */
        UNHEALTHY,
        /** It is about to be stopped. */
        STOPPING
    }

    /** Copies the list. */
    public Endpoint {
        ports = List.copyOf(ports);
    }
}
