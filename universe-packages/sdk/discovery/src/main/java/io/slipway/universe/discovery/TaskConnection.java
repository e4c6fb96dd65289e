package io.slipway.universe.discovery;

import io.slipway.http.AuthorizedTransport;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import java.net.URI;
import java.util.Map;

/** Connects a task to the front door that its environment names. */
public final class TaskConnection {
    private TaskConnection() {}

    /**
     * A connection with the task's own token, if it has one.
     *
     * @throws DiscoveryException if {@code SLIPWAY_URL} is missing or invalid
     */
    public static HttpTransport of(Map<String, String> environment) {
        String url = environment.getOrDefault("SLIPWAY_URL", "");
        if (url.isBlank()) {
            throw new DiscoveryException("SLIPWAY_URL is not set: run this program as a task of Slipway, or set the"
                    + " variable to the address of an API port, such as http://127.0.0.1:7070");
        }
        try {
            HttpTransport network = new NetworkTransport(URI.create(url));
            String token = environment.getOrDefault("SLIPWAY_TOKEN", "");
            return token.isBlank() ? network : new AuthorizedTransport(network, "token=" + token);
        } catch (IllegalArgumentException e) {
            throw new DiscoveryException("SLIPWAY_URL is '" + url + "': " + e.getMessage());
        }
    }
}
