package io.slipway.universe.postgresql;

import io.slipway.runtime.loop.Daemons;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import org.jspecify.annotations.Nullable;

/** A port that only accepts connections while a virtual IP should lead to this node. For one thread. */
final class Gate {
    private final InetSocketAddress address;
    private @Nullable ServerSocket socket;

    Gate(NodeSettings node, String port) {
        address = new InetSocketAddress(node.self().host(), node.port(port));
    }

    void set(boolean open) throws IOException {
        if (open && (socket == null || socket.isClosed())) {
            ServerSocket opened = new ServerSocket(address.getPort(), 1024, address.getAddress());
            socket = opened;
            Daemons.start("gate", () -> accept(opened));
        } else if (!open && socket != null) {
            socket.close();
        }
    }

    private static void accept(ServerSocket server) {
        try (server) {
            while (true) {
                server.accept().close();
            }
        } catch (IOException e) {
            return; // closed; it is opened again if it should be open
        }
    }
}
