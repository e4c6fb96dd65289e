package io.slipway.vips.table;

import io.slipway.endpoints.Endpoint;

/**
 * A port of a task behind a virtual IP.
 *
 * @param weight its share of the connections, in relation to the others that get any
 * @param gate another port of the task, which must accept connections for it to get any; 0 for none
 */
public record Backend(String task, String ip, int port, State state, int weight, int gate) {
    /** Whether it should get connections. */
    public enum State {
        /** It passes its checks, if it has any. */
        READY,
        /** A check has not passed yet. */
        UNCHECKED,
        /** It fails a health check. */
        UNHEALTHY,
        /** It is about to be stopped. */
        STOPPING,
        /** A release gives its version no connections. */
        STANDBY
    }

    /** One with the usual weight. */
    public Backend(String task, String ip, int port, State state) {
        this(task, ip, port, state, Endpoint.WEIGHT);
    }

    /** One without a gate. */
    public Backend(String task, String ip, int port, State state, int weight) {
        this(task, ip, port, state, weight, 0);
    }

    Backend in(State other) {
        return new Backend(task, ip, port, other, weight, gate);
    }

    /** Its address and port. */
    public String place() {
        return ip + ":" + port;
    }
}
