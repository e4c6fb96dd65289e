package io.slipway.universe.kafka.access;

import java.util.List;
import java.util.Locale;

/**
 * A listener of Kafka.
 *
 * @param port the port of the task at which it is reached
 */
public record Listener(String name, Port port, String protocol) {
    /** For clients and other brokers, for clients that use the fixed names, and for the metadata quorum. */
    public enum Port {
        BROKER,
        NAMED,
        CONTROLLER
    }

    static List<Listener> forProtocol(String protocol, String suffix) {
        return List.of(
                new Listener(protocol, Port.BROKER, protocol),
                new Listener("NAMED" + suffix, Port.NAMED, protocol),
                new Listener("CONTROLLER" + suffix, Port.CONTROLLER, protocol));
    }

    /** What the names of its own settings begin with. */
    public String prefix() {
        return "listener.name." + name.toLowerCase(Locale.ROOT) + ".";
    }
}
