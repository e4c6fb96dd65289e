package io.slipway.benchmarks;

import io.slipway.dns.Directory;
import io.slipway.dns.names.Entry;
import io.slipway.dns.server.DnsConfig;
import io.slipway.dns.server.DnsServer;
import io.slipway.dns.source.Names;
import io.slipway.dns.source.VipNames;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The DNS server beside dnsmasq, which has the same addresses in a file of hosts. One client keeps 16 queries under
 * way, for the addresses of random apps of five tasks each.
 *
 * <p>Arguments: {@code [--json] [tasks (50000)] [rounds (5)]}.
 */
public final class DnsQueries {
    private static final int PER_APP = 5;
    private static final int AGENTS = 500;
    private static final int UNDER_WAY = 16;
    private static final int WARM_UP = 3;
    private static final long ROUND_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final int ANSWER_COUNT = 6;

    private DnsQueries() {}

    private record Round(double perSecond, double p99Millis) {}

    /** Runs it. */
    public static void main(String[] arguments) throws Exception {
        Arguments given = Arguments.of(arguments, 50_000, 5);
        Directory directory = new Directory(name -> List.of(), Runnable::run);
        Path hosts = Files.write(Files.createTempFile("slipway-benchmark", ".hosts"), fill(directory, given.number(0)));
        hosts.toFile().setReadable(true, false);
        DnsConfig config =
                new DnsConfig(List.of("127.0.0.1"), 0, List.of(), List.of(), DnsConfig.Rebinding.OFF, List.of());
        InetSocketAddress other;
        try (DatagramSocket free = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            other = (InetSocketAddress) free.getLocalSocketAddress();
        }
        Process dnsmasq = new ProcessBuilder(
                        "dnsmasq",
                        "--no-daemon",
                        "--conf-file=/dev/null",
                        "--no-resolv",
                        "--no-hosts",
                        "--bind-interfaces",
                        "--listen-address=127.0.0.1",
                        "--port=" + other.getPort(),
                        "--addn-hosts=" + hosts)
                .redirectErrorStream(true)
                .start();
        try (DnsServer server = DnsServer.start(config, Names.of(directory), VipNames.NONE, Clock.system())) {
            if (dnsmasq.inputReader(StandardCharsets.UTF_8)
                    .lines()
                    .noneMatch(line -> line.contains(hosts.toString()))) {
                throw new IllegalStateException("dnsmasq has ended before it read " + hosts);
            }
            compare(server.address(), other, given);
        } finally {
            dnsmasq.destroy();
            Files.delete(hosts);
        }
    }

    /** Returns the lines of a file of hosts with the same addresses. */
    private static List<String> fill(Directory directory, int tasks) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < tasks; i++) {
            Entry.Agent agent =
                    new Entry.Agent("S" + i % AGENTS, "10.0." + i % AGENTS / 250 + "." + (1 + i % 250), 5051);
            Entry.Task task = new Entry.Task(
                    "f", "task-" + i, "marathon", "app-" + i / PER_APP, agent.id(), List.of(), List.of());
            directory.change(zone -> zone.with(agent).with(task));
            lines.add(agent.host() + " " + task.name() + ".marathon.mesos " + task.name() + "-" + task.unique()
                    + ".marathon.mesos");
        }
        return lines;
    }

    private static void compare(InetSocketAddress own, InetSocketAddress other, Arguments given) throws IOException {
        byte[][] queries = IntStream.range(0, given.number(0) / PER_APP)
                .mapToObj(DnsQueries::query)
                .toArray(byte[][]::new);
        double[] ours = new double[given.number(1)];
        double[] p99 = new double[ours.length];
        double[] theirs = new double[ours.length];
        for (int number = -WARM_UP; number < ours.length; number++) {
            Round round = round(own, queries);
            ours[Math.max(0, number)] = round.perSecond();
            p99[Math.max(0, number)] = round.p99Millis();
            theirs[Math.max(0, number)] = round(other, queries).perSecond();
        }
        System.out.printf("p99: %.2f ms%n", Result.median(p99));
        new Result("dns", Result.median(ours), "queries/s", "dnsmasq", Result.median(theirs)).print(given.json());
    }

    private static byte[] query(int app) {
        ByteBuffer query =
                ByteBuffer.allocate(100).putInt(0).putShort((short) 1).put(new byte[6]);
        for (String label : List.of("app-" + app, "marathon", "mesos", "")) {
            query.put((byte) label.length()).put(label.getBytes(StandardCharsets.US_ASCII));
        }
        return Arrays.copyOf(query.putShort((short) 1).putShort((short) 1).array(), query.position());
    }

    /** The id of a query is its place among those under way. */
    private static Round round(InetSocketAddress server, byte[][] queries) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        LongStream.Builder delays = LongStream.builder();
        long[] sent = new long[UNDER_WAY];
        DatagramPacket response = new DatagramPacket(new byte[512], 512);
        long begin = System.nanoTime();
        try (DatagramSocket socket = new DatagramSocket(0, server.getAddress())) {
            socket.connect(server);
            socket.setSoTimeout(5000);
            for (int number = 0; System.nanoTime() - begin < ROUND_NANOS; number++) {
                int id = number;
                if (number >= UNDER_WAY) {
                    socket.receive(response);
                    id = response.getData()[1];
                    delays.add(System.nanoTime() - sent[id]);
                    if (ByteBuffer.wrap(response.getData()).getShort(ANSWER_COUNT) != PER_APP) {
                        throw new IllegalStateException(server + " does not answer with " + PER_APP + " addresses");
                    }
                }
                byte[] query = queries[random.nextInt(queries.length)];
                query[1] = (byte) id;
                sent[id] = System.nanoTime();
                socket.send(new DatagramPacket(query, query.length));
            }
        }
        long[] sorted = delays.build().sorted().toArray();
        return new Round(sorted.length * 1e9 / ROUND_NANOS, sorted[sorted.length * 99 / 100] / 1e6);
    }
}
