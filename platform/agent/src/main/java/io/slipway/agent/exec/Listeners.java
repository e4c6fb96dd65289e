package io.slipway.agent.exec;

import io.slipway.agent.container.Container;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * The TCP sockets that listen on this machine's network, from {@code /proc}. Blocks.
 *
 * @see <a href="https://docs.kernel.org/networking/proc_net_tcp.html">proc_net_tcp</a>
 */
public final class Listeners {
    private static final String LISTEN = "0A";
    private static final int INODE = 9;

    /** For a container whose processes the agent does not see, as in a virtual machine. It only needs a shell. */
    private static final String LISTENS = "for f in /proc/net/tcp*; do while read -r _ at _ state _; do"
            + " case $state$at in 0A*[!0]*:*) ;; 0A*) exit 0;; esac; done < $f; done; exit 1";

    private Listeners() {}

    /** The addresses at which only these processes are reached; empty if the agent cannot look into any of them. */
    static Optional<List<InetSocketAddress>> of(List<Long> processes) throws IOException {
        Set<String> open = new HashSet<>();
        processes.forEach(process -> addOpenFiles(process, open));
        if (open.isEmpty()) {
            return Optional.empty();
        }
        List<InetSocketAddress> own = new ArrayList<>();
        List<InetSocketAddress> others = new ArrayList<>();
        for (Path table : Stream.of("tcp", "tcp6")
                .map(name -> Path.of("/proc/net", name))
                .filter(Files::exists)
                .toList()) {
            for (String line : Files.readAllLines(table)) {
                String[] fields = line.strip().split(" +");
                if (fields[3].equals(LISTEN)) {
                    (open.contains("socket:[" + fields[INODE] + "]") ? own : others).add(address(fields[1]));
                }
            }
        }
        own.removeAll(others);
        return Optional.of(own);
    }

    /** Whether a socket listens beyond loopback in a container's own network. */
    public static CompletableFuture<Boolean> anyIn(Container container, Duration timeout, Executor blocking) {
        return CompletableFuture.supplyAsync(container::processIds, blocking)
                .thenComposeAsync(
                        processes -> processes.isEmpty()
                                ? container
                                        .execute(LISTENS, timeout)
                                        .handle((outcome, failure) ->
                                                outcome != null && Objects.equals(outcome.code(), 0))
                                : CompletableFuture.completedFuture(anyInNetworkOf(processes)),
                        blocking);
    }

    private static boolean anyInNetworkOf(List<Long> processes) {
        return processes.stream()
                .limit(1)
                .flatMap(process -> Stream.of("tcp", "tcp6").map(name -> Path.of("/proc/" + process + "/net", name)))
                .anyMatch(Listeners::hasOpenSocket);
    }

    static boolean hasOpenSocket(Path table) {
        try {
            for (String line : Files.readAllLines(table)) {
                String[] fields = line.strip().split(" +");
                if (fields[3].equals(LISTEN)
                        && (fields[1].matches("0+:.*")
                                || !address(fields[1]).getAddress().isLoopbackAddress())) {
                    return true;
                }
            }
            return false;
        } catch (IOException ended) {
            return false;
        }
    }

    private static void addOpenFiles(long process, Set<String> open) {
        File[] descriptors = new File("/proc/" + process + "/fd").listFiles();
        for (File descriptor : descriptors == null ? new File[0] : descriptors) {
            target(descriptor.toPath()).ifPresent(open::add);
        }
    }

    private static Optional<String> target(Path descriptor) {
        try {
            return Optional.of(Files.readSymbolicLink(descriptor).toString());
        } catch (IOException closed) {
            return Optional.empty();
        }
    }

    /** The kernel prints words of 32 bits in the machine's order. For "any address" this returns loopback. */
    private static InetSocketAddress address(String text) throws IOException {
        String[] parts = text.split(":", 2);
        ByteBuffer bytes = ByteBuffer.allocate(parts[0].length() / 2).order(ByteOrder.nativeOrder());
        for (int at = 0; at < parts[0].length(); at += 8) {
            bytes.putInt(HexFormat.fromHexDigits(parts[0], at, at + 8));
        }
        InetAddress bound = InetAddress.getByAddress(bytes.array());
        return new InetSocketAddress(
                bound.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound, Integer.parseInt(parts[1], 16));
    }
}
