package io.slipway.universe.edge.floating;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import io.slipway.runtime.text.Cidr;
import io.slipway.runtime.text.IpNetworks;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an instance tells another, as a request and as its response.
 *
 * @param addresses those that float together, IPv4 first
 * @param own its host's addresses in their network, in the same order
 * @param peers the hosts that its keepalived listens to; empty while it runs none
 * @param rivals the hosts that have told it that they have the address, if there are several
 */
record Greeting(List<String> addresses, List<String> own, Phase phase, List<String> peers, List<String> rivals)
        implements JsonRecord {
    /** What an instance has to do with the address. */
    enum Phase {
        /** Runs no keepalived. */
        OUTSIDE,
        /** Would take it over. */
        STANDBY,
        HOLDING,
        /** Gives it up now, but still has connections at it. */
        FINISHING,
        /** Has ended those. */
        FINISHED
    }

    /** Empty unless it is valid: its addresses go into commands and configurations. */
    static Optional<Greeting> read(String text) {
        try {
            Greeting read = Json.parse(text).as(Greeting.class);
            boolean plain = Stream.concat(read.addresses.stream(), read.own.stream())
                    .allMatch(one -> !one.contains("/") && IpNetworks.plain(one).isPresent());
            return Optional.of(read)
                    .filter(any -> plain
                            && !read.own.isEmpty()
                            && read.own.size() == read.addresses.size()
                            && Cidr.isAddress(read.host()));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    String text() {
        return json().toString();
    }

    /** The source of its VRRP packets. */
    String host() {
        return own.get(0);
    }

    /** Whether it runs keepalived. */
    boolean takesPart() {
        return phase == Phase.STANDBY || phase == Phase.HOLDING;
    }
}
