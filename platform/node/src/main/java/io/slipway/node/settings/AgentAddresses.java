package io.slipway.node.settings;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Checks that this machine has the addresses of the agents of {@code slipway up}. A Mac has only the first. */
public final class AgentAddresses {
    private AgentAddresses() {}

    /** The missing addresses with the commands that add them; empty if none is missing. */
    public static Optional<String> warning(int agents) {
        return warning(agents, AgentAddresses::canListenAt, System.getProperty("os.name"));
    }

    static Optional<String> warning(int agents, Predicate<String> exists, String os) {
        List<String> missing = IntStream.range(1, agents)
                .mapToObj(MachineResources::address)
                .filter(exists.negate())
                .toList();
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        String commands = missing.stream()
                .map(address -> os.equals("Linux")
                        ? "\n  sudo ip address add " + address + "/32 dev lo"
                        : "\n  sudo ifconfig lo0 alias " + address + " up")
                .collect(Collectors.joining());
        return Optional.of("this machine does not have " + String.join(", ", missing)
                + ", so tasks of the agents there cannot listen or be reached. To add what is missing until the next"
                + " reboot, also while the cluster runs:" + commands);
    }

    private static boolean canListenAt(String address) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(address, 0));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
