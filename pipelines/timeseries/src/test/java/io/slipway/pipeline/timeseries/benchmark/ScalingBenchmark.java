package io.slipway.pipeline.timeseries.benchmark;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.testing.CassandraServer;
import io.slipway.pipeline.timeseries.testing.ChildProcess;
import io.slipway.testing.Ports;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes scrapes as fast as one and three instances take them, on one and three Cassandra nodes with one replica. It
 * also counts the entries of the log that each node has got.
 */
final class ScalingBenchmark {
    private static final int SENDERS = 6;
    private static final int SERIES = 1000;

    private ScalingBenchmark() {}

    static ObjectNode run(Settings settings, Path folder) throws IOException {
        Duration time = Duration.ofSeconds(settings.number("SECONDS", 20, 1, 3600));
        settings.check();
        ObjectNode result = new JsonMapper().createObjectNode().put("name", "timeseries-scaling");
        List<CassandraServer> ring = new ArrayList<>();
        try {
            for (int nodes : List.of(1, 3)) {
                while (ring.size() < nodes) {
                    var node = new CassandraServer(folder.resolve("cassandra-" + ring.size()), 384);
                    ring.add(ring.isEmpty() ? node : node.joining(ring.getFirst()));
                    node.start();
                }
                for (int instances : List.of(1, 3)) {
                    String keyspace = "nodes" + nodes + "_instances" + instances;
                    long rate = measure(folder, ring.getFirst(), keyspace, instances, time);
                    List<Long> entries = entriesByNode(ring.getFirst(), keyspace);
                    System.out.printf(Locale.ROOT, "%s: %,d points/s; entries by node %s%n", keyspace, rate, entries);
                    result.put(keyspace, rate);
                }
            }
        } finally {
            ring.forEach(CassandraServer::kill);
        }
        return result;
    }

    /** Points a second, after a warm-up of the same length. */
    private static long measure(Path folder, CassandraServer seed, String keyspace, int instances, Duration time)
            throws IOException {
        List<Integer> ports =
                IntStream.range(0, instances).mapToObj(_ -> Ports.free()).toList();
        List<ChildProcess> started = new ArrayList<>();
        try {
            for (int port : ports) {
                started.add(PipelineSide.start(folder, seed, port, Map.of("CASSANDRA_KEYSPACE", keyspace)));
            }
            send(ports, time);
            return send(ports, time) / time.toSeconds();
        } finally {
            started.forEach(ChildProcess::kill);
        }
    }

    private static long send(List<Integer> ports, Duration time) {
        long end = System.nanoTime() + time.toNanos();
        List<Future<Long>> points = new ArrayList<>();
        try (var threads = Executors.newFixedThreadPool(SENDERS)) {
            IntStream.range(0, SENDERS)
                    .forEach(sender ->
                            points.add(threads.submit(() -> send(ports.get(sender % ports.size()), sender, end))));
        }
        return points.stream().mapToLong(Future::resultNow).sum();
    }

    private static long send(int port, int sender, long endNanos) {
        String scrape = IntStream.range(0, SERIES)
                .mapToObj(series -> "load,host=h" + sender + ",core=" + series + " value=" + series % 97 + " @\n")
                .collect(Collectors.joining());
        long points = 0;
        for (; System.nanoTime() < endNanos; points += SERIES) {
            String now = Long.toString(System.currentTimeMillis());
            Side.ok(Side.send(port, "/write?precision=ms", scrape.replace("@", now)));
        }
        return points;
    }

    private static List<Long> entriesByNode(CassandraServer seed, String keyspace) {
        var address = new InetSocketAddress(
                "127.0.0.1", Integer.parseInt(seed.address().split(":")[1]));
        var count = SimpleStatement.newInstance(
                        "SELECT count FROM system_views.local_write_latency WHERE keyspace_name = ? AND table_name = ?",
                        keyspace,
                        "shared_log")
                .setTimeout(Duration.ofMinutes(1));
        try (var session = CqlSession.builder()
                .addContactPoint(address)
                .withLocalDatacenter("datacenter1")
                .build()) {
            return session.getMetadata().getNodes().values().stream()
                    .map(node -> session.execute(count.setNode(node)).one().getLong(0))
                    .toList();
        }
    }
}
