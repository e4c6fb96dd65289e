package io.slipway.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Ports that no other test on this machine uses, for servers that have to be told their port.
 *
 * <p>A port that was found by binding to 0 can be given to any outgoing connection before the server binds it. These
 * ports lie below the ephemeral ones, and below the default ports of agents. A process owns a block of them while it
 * listens on the first one.
 */
public final class Ports {
    private static final int FIRST = 12_000;
    private static final int BLOCK_SIZE = 125;
    private static final int BLOCKS = 128;

    /** Kept so that the sockets stay open until the process ends. */
    private static final List<ServerSocket> CLAIMS = new ArrayList<>();

    private static int next;
    private static int end;

    private Ports() {}

    /** Returns a port that was not returned before. */
    public static synchronized int free() {
        if (next == end) {
            int block = claimBlock();
            next = block + 1;
            end = block + BLOCK_SIZE;
        }
        return next++;
    }

    /** Returns more than 100 ports for the tasks of an agent, as a resource: {@code ports:[12001-12124]}. */
    public static synchronized String forTasks() {
        int block = claimBlock();
        return "ports:[" + (block + 1) + "-" + (block + BLOCK_SIZE - 1) + "]";
    }

    private static int claimBlock() {
        long start = ProcessHandle.current().pid() + CLAIMS.size();
        for (int i = 0; i < BLOCKS; i++) {
            int block = FIRST + (int) ((start + i) % BLOCKS) * BLOCK_SIZE;
            try {
                CLAIMS.add(new ServerSocket(block, 1, InetAddress.getLoopbackAddress()));
            } catch (IOException ownedByAnotherProcess) {
                continue;
            }
            if (IntStream.range(block + 1, block + BLOCK_SIZE).allMatch(Ports::isUnused)) {
                return block;
            }
        }
        throw new IllegalStateException(
                "no " + BLOCK_SIZE + " ports in a row are free from " + FIRST + " to " + (FIRST + BLOCKS * BLOCK_SIZE));
    }

    /** Binds without listening, so that nothing is reachable from outside. */
    private static boolean isUnused(int port) {
        try (Socket probe = new Socket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(port));
            return true;
        } catch (IOException used) {
            return false;
        }
    }
}
