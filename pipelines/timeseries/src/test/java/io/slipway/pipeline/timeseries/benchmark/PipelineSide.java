package io.slipway.pipeline.timeseries.benchmark;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.slipway.pipeline.timeseries.testing.CassandraServer;
import io.slipway.pipeline.timeseries.testing.ChildProcess;
import io.slipway.pipeline.timeseries.testing.KafkaServer;
import io.slipway.testing.Await;
import io.slipway.testing.Checkout;
import io.slipway.testing.Ports;
import java.io.File;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.ObjectName;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** One Cassandra node, and the pipeline with the JVM options of the package. */
final class PipelineSide extends Side {
    private static final String KEYSPACE = "timeseries";

    /** Of the packages cassandra and kafka. */
    private static final int DEFAULT_HEAP_MB = 256;

    private final int jmxPort = Ports.free();
    private final Path folder;
    private final CassandraServer cassandra;

    /** What {@code nodetool flush} and {@code compact} call. */
    public interface StorageService {
        void forceKeyspaceFlush(String keyspace, String... tables);

        void forceKeyspaceCompaction(boolean split, String keyspace, String... tables);
    }

    /** @param settings the settings that differ from the defaults */
    PipelineSide(Path folder, Map<String, String> settings, int cassandraHeapMb) throws IOException {
        this.folder = folder;
        cassandra = new CassandraServer(folder.resolve("cassandra"), cassandraHeapMb)
                .withJmx(jmxPort)
                .start();
        processes.put("cassandra", cassandra.process());
        start(settings);
    }

    /** The packages with their default settings. */
    static PipelineSide asInstalled(Path folder, boolean withKafka) throws IOException {
        if (!withKafka) {
            return new PipelineSide(folder, Map.of(), DEFAULT_HEAP_MB);
        }
        var kafka = new KafkaServer(folder.resolve("kafka"), DEFAULT_HEAP_MB).start();
        var topic = Map.of("KAFKA_BOOTSTRAP_SERVERS", kafka.address(), "KAFKA_TOPIC", KEYSPACE);
        var side = new PipelineSide(folder, topic, DEFAULT_HEAP_MB);
        side.processes.put("kafka", kafka.process());
        return side;
    }

    private void start(Map<String, String> settings) throws IOException {
        processes.put("pipeline", start(folder, cassandra, port, settings));
    }

    /** Returns when an instance serves at a port. */
    static ChildProcess start(Path folder, CassandraServer cassandra, int port, Map<String, String> settings)
            throws IOException {
        var environment = new HashMap<>(settings);
        environment.put("MALLOC_ARENA_MAX", "2"); // as in the package
        environment.put("PORT0", Integer.toString(port));
        environment.put("CASSANDRA_CONTACT_POINTS", cassandra.address());
        environment.putIfAbsent("CASSANDRA_KEYSPACE", KEYSPACE);
        String main = "io.slipway.pipeline.timeseries.TimeseriesProgram";
        var arguments = new ArrayList<>(jvmOptions(main));
        System.out.println("starting the pipeline with " + String.join(" ", arguments));
        arguments.addAll(List.of("-cp", ChildProcess.ownClassPath(), main));
        ChildProcess process =
                ChildProcess.java(folder, folder.resolve("pipeline-" + port + ".log"), environment, arguments);
        awaitHealthy(port);
        return process;
    }

    /** Those in the newest release of the package, with the defaults of its options. */
    private static List<String> jvmOptions(String main) throws IOException {
        Path releases = Checkout.path("universe-packages/packages/T/timeseries");
        Path newest = releases.resolve(
                Collections.max(List.of(releases.toFile().list()), Comparator.comparing(Integer::valueOf)));
        JsonNode schema =
                new JsonMapper().readTree(newest.resolve("config.json").toFile());
        String options = Pattern.compile("exec java (.*) -cp \\S+ " + main)
                .matcher(Files.readString(newest.resolve("marathon.json.mustache")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1)
                .replaceAll("\\{\\{#(.*?)}}.*?\\{\\{/\\1}}|\\{\\{[/^].*?}}", "");
        return List.of(Pattern.compile("\\{\\{(.*?)\\.(.*?)}}")
                .matcher(options)
                .replaceAll(name -> schema.at(
                                "/properties/%s/properties/%s/default".formatted(name.group(1), name.group(2)))
                        .asText())
                .split(" +"));
    }

    @Override
    void settle() {
        Await.value("the compaction", PATIENCE, () -> {
            HttpResponse<String> answer = send(port, "/storage", "");
            if (new JsonMapper().readTree(ok(answer)).path("uncompacted").asLong() == 0) {
                return true;
            }
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos()); // each question costs the store processor time
            return null;
        });
        manage(service -> service.forceKeyspaceFlush(KEYSPACE));
    }

    @Override
    Map<String, Long> compactedBytes() {
        manage(service -> {
            service.forceKeyspaceFlush(KEYSPACE);
            service.forceKeyspaceCompaction(false, KEYSPACE);
        });
        Quiet.await();
        var tables = new TreeMap<String, Long>();
        for (File table : folder.resolve("cassandra/data/" + KEYSPACE).toFile().listFiles()) {
            tables.merge(table.getName().split("-")[0], bytes(table), Long::sum);
        }
        tables.values().removeIf(size -> size == 0);
        return tables;
    }

    @SuppressWarnings("BanJNDI") // the server is a child of this process, on loopback
    private void manage(Consumer<StorageService> action) {
        String url = "service:jmx:rmi:///jndi/rmi://127.0.0.1:" + jmxPort + "/jmxrmi";
        try (var connector = JMXConnectorFactory.connect(new JMXServiceURL(url))) {
            var name = new ObjectName("org.apache.cassandra.db:type=StorageService");
            action.accept(JMX.newMBeanProxy(connector.getMBeanServerConnection(), name, StorageService.class));
        } catch (IOException | JMException e) {
            throw new IllegalStateException(url, e);
        }
    }
}
