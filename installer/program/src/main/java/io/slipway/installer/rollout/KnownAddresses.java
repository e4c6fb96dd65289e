package io.slipway.installer.rollout;

import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.plan.Node;
import io.slipway.installer.state.StateFolder;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Saves the addresses by which hosts reach each other: a lost machine cannot be asked for it, and the masters only know
 * this address.
 */
public final class KnownAddresses {
    private static final String FILE = "addresses";

    private KnownAddresses() {}

    /** Saves the addresses of these hosts; those of others are kept. */
    static void save(StateFolder state, Collection<Node> nodes) {
        Map<String, String> before = all(state);
        Map<String, String> known = new TreeMap<>(before);
        nodes.forEach(node -> known.put(node.spec().address(), node.address()));
        if (!known.equals(before)) {
            state.write(
                    FILE,
                    known.entrySet().stream()
                            .map(entry -> entry.getKey() + " " + entry.getValue() + "\n")
                            .collect(Collectors.joining()));
        }
    }

    /** The address of a host; empty if it is unknown. */
    static Optional<String> of(StateFolder state, HostSpec host) {
        return Optional.ofNullable(all(state).get(host.address()));
    }

    /** A host with its last known address, and without its Java. */
    public static Node node(StateFolder state, HostSpec host) {
        return new Node(host, of(state, host).orElse(host.address()), "");
    }

    private static Map<String, String> all(StateFolder state) {
        Map<String, String> all = new TreeMap<>();
        state.read(FILE)
                .ifPresent(text -> text.lines()
                        .map(line -> line.split(" ", 2))
                        .filter(words -> words.length == 2)
                        .forEach(words -> all.put(words[0], words[1])));
        return all;
    }
}
