package io.slipway.vips.table;

import io.slipway.endpoints.Endpoint;

/**
 * A port of a task behind a virtual IP.
 *
 * @param weight its share of the connections, in relation to the others that get any
 */
public record Backend(String task, String ip, int port, State state, int weight) {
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

    /** Its address and port. */
    public String place() {
        return ip + ":" + port;
    }
}
