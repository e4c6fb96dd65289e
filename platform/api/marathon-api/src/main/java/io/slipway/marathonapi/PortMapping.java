package io.slipway.marathonapi;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A port of a container, and the host port that leads to it.
 *
 * @param containerPort port in the container; 0 for the same as the host port
 * @param hostPort port of the host; 0 for any port of the offer, null for none
 * @param servicePort port for load balancers; 0 to assign one
 * @param protocol {@code tcp}, {@code udp} or {@code udp,tcp}
 * @param name unique in the app
 * @param labels labels
 * @param networkNames container networks with this port; empty for all
 */
public record PortMapping(
        int containerPort,
        @Nullable Integer hostPort,
        int servicePort,
        String protocol,
        @Nullable String name,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> labels,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> networkNames) {
    /** Copies the collections. */
    public PortMapping {
        labels = Copies.of(labels);
        networkNames = List.copyOf(networkNames);
    }

    /** Returns a copy with this service port. */
    public PortMapping withServicePort(int other) {
        return new PortMapping(containerPort, hostPort, other, protocol, name, labels, networkNames);
    }
}
