package io.slipway.marathonapi;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A network that an app or pod joins.
 *
 * @param mode the kind of network
 * @param name name of a container network
 * @param labels labels
 */
public record Network(Mode mode, @Nullable String name, Map<String, String> labels) {
    /** The network of the agent's host. */
    public static final Network HOST = new Network(Mode.HOST, null, Map.of());

    /** The kinds of networks. */
    public enum Mode {
        HOST("host"),
        BRIDGE("container/bridge"),
        CONTAINER("container");

        private final String text;

        Mode(String text) {
            this.text = text;
        }

        /** The name in the API. */
        public String text() {
            return text;
        }
    }

    /** Copies the map. */
    public Network {
        labels = Copies.of(labels);
    }
}
