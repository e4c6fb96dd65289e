package io.slipway.master.http;

import java.util.Map;

/**
 * How the master describes itself to clients.
 *
 * @param cluster the cluster's name
 * @param hostname the host name for clients
 * @param port the port for clients
 * @param version the software's version
 * @param flags the master's settings
 */
public record Endpoint(String cluster, String hostname, int port, String version, Map<String, String> flags) {
    /** Copies the map. */
    public Endpoint {
        flags = Map.copyOf(flags);
    }

    /** As a libprocess address. */
    String pid() {
        return "master@" + hostname + ":" + port;
    }
}
