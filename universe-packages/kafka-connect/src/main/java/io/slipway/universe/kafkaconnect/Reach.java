package io.slipway.universe.kafkaconnect;

import io.slipway.client.App;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Finds the way to a virtual IP. Processes on {@code slipway up} cannot resolve its name, so they try the gates of the
 * nodes as the virtual IP would.
 *
 * @param accepts whether a host accepts connections at a port
 */
record Reach(Predicate<String> resolves, BiPredicate<String, Integer> accepts) {
    static final Reach NETWORK = new Reach(Reach::hasAddress, Reach::connects);
    private static final int TIMEOUT_MS = 1000;

    /** The virtual IP itself, or the one of the addresses whose gate is open. Empty if there is none. */
    Optional<String> of(String vip, App app, List<String> addresses) {
        int colon = vip.lastIndexOf(':');
        if (resolves.test(vip.substring(0, colon))) {
            return Optional.of(vip);
        }
        int gate = app.json().get("portDefinitions").items().stream()
                .map(port -> port.at("labels", "SLIPWAY_VIP_GATE").text(""))
                .toList()
                .indexOf(vip.substring(colon + 1));
        return app.tasks().stream()
                .filter(task -> gate >= 0
                        && gate < task.ports().size()
                        && accepts.test(task.host(), task.ports().get(gate)))
                .flatMap(task -> task.ports().stream().map(port -> task.host() + ":" + port))
                .filter(addresses::contains)
                .findFirst();
    }

    private static boolean hasAddress(String name) {
        try {
            return InetAddress.getAllByName(name).length > 0;
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private static boolean connects(String host, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), TIMEOUT_MS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
