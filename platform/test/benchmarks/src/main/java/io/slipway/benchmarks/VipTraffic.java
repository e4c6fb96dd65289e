package io.slipway.benchmarks;

import io.slipway.runtime.collections.PersistentMap;
import io.slipway.runtime.time.Clock;
import io.slipway.vips.DataPath;
import io.slipway.vips.nft.NftPath;
import io.slipway.vips.nft.Programs;
import io.slipway.vips.proxy.LocalAddresses;
import io.slipway.vips.proxy.ProxyPath;
import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Both data paths of virtual IPs, beside HAProxy, direct connections, and the least that nftables needs to translate an
 * address. Needs a network namespace of its own.
 */
public final class VipTraffic {
    private static final String VIP = "11.1.1.1";
    private static final int BACKEND_PORT = 8000;
    private static final int PORT = 80;
    private static final int CLIENTS = 4;
    private static final int BLOCK = 1 << 16;
    private static final long ROUND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final String HAPROXY = """
            defaults
              mode tcp
              timeout connect 2s
              timeout client 1m
              timeout server 1m
            listen vip
              bind 127.0.0.1:80
              server one %s:%d
            """;

    private static final String ONE_RULE = """
        table ip plain {
            chain out { type nat hook output priority -100; ip daddr %s tcp dport %d dnat to 192.0.2.7:%d; }
        }
        """.formatted(VIP, PORT + 1, BACKEND_PORT);

    private VipTraffic() {}

    /** Where clients connect, after the kernel's rules have become these. */
    private record Way(String name, String host, int port, VipTable rules, String otherRules) {
        Way(String name, String host, int port, VipTable rules) {
            this(name, host, port, rules, "");
        }
    }

    /** Each way has an address of the backend to itself: the closed connections of one would hinder the others. */
    private static VipTable table(String backend) {
        Vip vip = new Vip(
                "web", VIP, "tcp", PORT, "/web", List.of(new Backend("t", backend, BACKEND_PORT, Backend.State.READY)));
        return new VipTable(PersistentMap.copyOf(Map.of(vip.key(), vip)), List.of());
    }

    /** Runs it. */
    public static void main(String[] arguments) throws Exception {
        Arguments given = Arguments.of(arguments, 7);
        Programs.SYSTEM.run(
                "link set lo up\naddress add 192.0.2.1/24 dev lo\nroute add " + VIP + " dev lo src 192.0.2.1\n",
                "ip",
                "-batch",
                "-");
        Path config = Files.writeString(
                Files.createTempFile("slipway-benchmark", ".cfg"), HAPROXY.formatted("192.0.2.2", BACKEND_PORT));
        Process haproxy = new ProcessBuilder("haproxy", "-db", "-f", config.toString())
                .inheritIO()
                .start();
        ExecutorService threads = Executors.newCachedThreadPool();
        try (ServerSocket backend = new ServerSocket(BACKEND_PORT, 1024);
                DataPath proxy = new ProxyPath(Clock.system(), LocalAddresses.SHARED);
                DataPath kernel = new NftPath("benchmark", Programs.SYSTEM)) {
            IntStream.range(0, 2 * CLIENTS).forEach(any -> threads.execute(() -> serve(backend)));
            proxy.apply(table("192.0.2.3"));
            compare(
                    new Way("proxy", "127.1.1.1", PORT, VipTable.EMPTY),
                    new Way("HAProxy", "127.0.0.1", PORT, VipTable.EMPTY),
                    kernel,
                    threads,
                    given);
            compare(
                    new Way("nftables", VIP, PORT, table("192.0.2.4")),
                    new Way("direct", "192.0.2.5", BACKEND_PORT, VipTable.EMPTY),
                    kernel,
                    threads,
                    given);
            compare(
                    new Way("nftables-node", VIP, PORT, table("192.0.2.8")),
                    new Way("direct on the same node", "192.0.2.9", BACKEND_PORT, table("192.0.2.8")),
                    kernel,
                    threads,
                    given);
            compare(
                    new Way("nftables-rules", VIP, PORT, table("192.0.2.6")),
                    new Way("one DNAT rule", VIP, PORT + 1, VipTable.EMPTY, ONE_RULE),
                    kernel,
                    threads,
                    given);
        } finally {
            threads.shutdownNow();
            haproxy.destroy();
            Files.delete(config);
        }
    }

    /** A client sends 0 for one byte, or 1 for as many as it takes. */
    private static void serve(ServerSocket backend) {
        byte[] block = new byte[BLOCK];
        while (!backend.isClosed()) {
            try (Socket socket = backend.accept()) {
                boolean endless = socket.getInputStream().read() == 1;
                do {
                    socket.getOutputStream().write(block, 0, endless ? BLOCK : 1);
                } while (endless);
            } catch (IOException e) {
                // the client has had enough
            }
        }
    }

    private static void compare(Way own, Way other, DataPath kernel, ExecutorService threads, Arguments given)
            throws IOException, InterruptedException, ExecutionException {
        for (boolean bulk : List.of(true, false)) {
            double[] ours = new double[given.number(0)];
            double[] theirs = new double[ours.length];
            for (int number = -2; number < ours.length; number++) {
                ours[Math.max(0, number)] = round(own, bulk, kernel, threads);
                theirs[Math.max(0, number)] = round(other, bulk, kernel, threads);
            }
            new Result(
                            "vip-" + own.name(),
                            Result.median(ours),
                            bulk ? "MiB/s" : "connections/s",
                            other.name(),
                            Result.median(theirs))
                    .print(given.json());
        }
    }

    private static double round(Way way, boolean bulk, DataPath kernel, ExecutorService threads)
            throws IOException, InterruptedException, ExecutionException {
        kernel.apply(way.rules());
        Programs.SYSTEM.run("add table ip plain\ndelete table ip plain\n" + way.otherRules(), "nft", "-f", "-");
        InetSocketAddress address = new InetSocketAddress(way.host(), way.port());
        long begin = System.nanoTime();
        Callable<Long> client = () -> bulk ? download(address, begin) : connections(address, begin);
        double sum = 0;
        for (Future<Long> one : threads.invokeAll(Collections.nCopies(CLIENTS, client))) {
            sum += one.get();
        }
        return sum / (bulk ? 1 << 20 : 1) * ROUND_NANOS / (System.nanoTime() - begin);
    }

    private static long download(InetSocketAddress address, long begin) throws IOException {
        byte[] block = new byte[BLOCK];
        long bytes = 0;
        try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
            socket.getOutputStream().write(1);
            while (System.nanoTime() - begin < ROUND_NANOS) {
                bytes += socket.getInputStream().readNBytes(block, 0, BLOCK);
            }
        }
        return bytes;
    }

    private static long connections(InetSocketAddress address, long begin) throws IOException {
        long count = 0;
        for (; System.nanoTime() - begin < ROUND_NANOS; count++) {
            try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
                socket.getOutputStream().write(0);
                if (socket.getInputStream().readNBytes(2).length != 1) {
                    throw new IOException(address + " has not answered with one byte");
                }
            }
        }
        return count;
    }
}
