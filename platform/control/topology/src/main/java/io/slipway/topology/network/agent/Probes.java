package io.slipway.topology.network.agent;

import io.slipway.topology.network.kernel.Devices;
import io.slipway.topology.network.plan.NetworkSettings;
import io.slipway.topology.network.plan.Peer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.Socket;
import java.util.Optional;
import java.util.stream.IntStream;

/** Tries whether packets arrive. Each method blocks, and returns what is wrong. */
final class Probes {
    private static final int PATIENCE_MS = 700;
    private static final int ATTEMPTS = 3;
    private static final int HEADER_BYTES = 28;

    private Probes() {}

    /** Sends a packet of the full size through the tunnel. */
    static Optional<String> peer(Peer peer, NetworkSettings settings) {
        InetSocketAddress place = new InetSocketAddress(peer.tunnel(), Devices.PROBE_PORT);
        if (IntStream.range(0, ATTEMPTS).anyMatch(any -> arrives(place, settings.innerMtu() - HEADER_BYTES))) {
            return Optional.empty();
        }
        return Optional.of(
                arrives(place, 1)
                        ? "packets of " + settings.mtu() + " bytes do not reach " + peer.host()
                                + ", but small ones do; lower network-mtu in cluster.yaml, or without the installer"
                                + " with 'slipway network on --mtu'"
                        : "the tunnel to " + peer.host() + " carries no packets; open UDP port " + Devices.VXLAN_PORT
                                + (settings.wireguard() ? " and " + Devices.WIREGUARD_PORT : "")
                                + " between the agents");
    }

    /** While nothing listens at the port, a host answers with an error unless a firewall is in between. */
    static Optional<String> wireguardPort(Peer peer) {
        InetSocketAddress place = new InetSocketAddress(peer.address(), Devices.WIREGUARD_PORT);
        return IntStream.range(0, ATTEMPTS).anyMatch(any -> arrives(place, 1))
                ? Optional.empty()
                : Optional.of(peer.host() + " does not answer; open UDP port " + Devices.WIREGUARD_PORT
                        + " between the agents");
    }

    private static boolean arrives(InetSocketAddress place, int bytes) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(place);
            socket.setSoTimeout(PATIENCE_MS);
            socket.send(new DatagramPacket(new byte[bytes], bytes));
            socket.receive(new DatagramPacket(new byte[1], 1));
            return true;
        } catch (IOException e) {
            return e instanceof PortUnreachableException;
        }
    }

    /** Opens a TCP connection, and closes it. */
    static Optional<String> server(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address, PATIENCE_MS * ATTEMPTS);
            return Optional.empty();
        } catch (ConnectException e) {
            return Optional.of(
                    "it refuses TCP connections; its program does not listen at that port, or only on 127.0.0.1");
        } catch (IOException e) {
            return Optional.of("it does not answer; check the firewall of its host, and 'slipway network status'");
        }
    }
}
