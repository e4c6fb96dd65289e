package io.slipway.marathonapi;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A port of an app on the host network.
 *
 * @param port the service port, and also the host port if the app has {@code requirePorts}; 0 for any
 * @param protocol {@code tcp}, {@code udp} or {@code udp,tcp}
 * @param name unique in the app
 * @param labels labels, such as {@code VIP_0}
 */
public record PortDefinition(
        int port, String protocol, @Nullable String name, Map<String, String> labels) {
    /** Copies the map. */
    public PortDefinition {
        labels = Copies.of(labels);
    }

    /** Returns a copy with this port. */
    public PortDefinition withPort(int other) {
        return new PortDefinition(other, protocol, name, labels);
    }
}
