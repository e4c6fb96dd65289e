package io.slipway.universe.kafkaconnect;

import io.slipway.http.DoorProof;
import io.slipway.runtime.config.ConfigException;
import io.slipway.universe.discovery.Discovery;
import io.slipway.universe.discovery.DiscoveryException;
import io.slipway.universe.discovery.health.HealthServer;
import io.slipway.universe.discovery.operation.OperationServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs a worker of Kafka Connect in this JVM, in distributed mode, so that all its state is in Kafka. Its settings hold
 * passwords and are in no file. Exit codes: 1 it cannot start, 2 invalid environment.
 */
public final class ConnectWorker {
    private static final Duration KAFKA_WAIT = Duration.ofMinutes(5);

    private ConnectWorker() {}

    /** The program. */
    public static void main(String[] args) throws ReflectiveOperationException {
        try {
            Map<String, String> properties = prepare(ClusterValues.withAccount(System.getenv()));
            // By reflection: only Connect's API is on the class path at compile time.
            Class<?> program = Class.forName("org.apache.kafka.connect.cli.ConnectDistributed");
            Object connect = program.getMethod("startConnect", Map.class)
                    .invoke(program.getConstructor(String[].class).newInstance((Object) args), properties);
            connect.getClass().getMethod("awaitStop").invoke(connect);
        } catch (ConfigException | IllegalStateException | DiscoveryException | IOException | UncheckedIOException e) {
            System.err.println("cannot start Kafka Connect: " + e.getMessage());
            System.exit(e instanceof ConfigException ? 2 : 1);
        } catch (InvocationTargetException e) {
            System.err.println(
                    "cannot start Kafka Connect. A Kafka with TLS or users needs the option kafka.client. The cause:");
            Stream.iterate(e.getCause(), Objects::nonNull, Throwable::getCause).forEach(System.err::println);
            System.exit(1);
        }
    }

    private static Map<String, String> prepare(Map<String, String> environment) throws IOException {
        WorkerSettings worker = WorkerSettings.of(environment);
        ClusterValues values = ClusterValues.ofTask(environment);
        String proof = DoorProof.of(values.restKey());
        String brokers = worker.servers().isEmpty() ? brokers(worker, environment) : worker.servers();
        WorkerProbe probe = WorkerProbe.of(worker, proof);
        EndpointWatch.start(probe, values);
        HealthServer health = HealthServer.start(worker.host(), worker.healthPort(), probe::problem);
        OperationServer.serve(
                health,
                environment,
                worker.app(),
                worker.index(),
                Map.of("show-warnings", (parameters, progress) -> probe.warnings(worker.name())));
        return worker.properties(brokers, proof, PluginFolder.settings(Path.of("plugins")));
    }

    /** Topics get one replica per broker, so at first all are awaited. */
    private static String brokers(WorkerSettings worker, Map<String, String> environment) {
        return Discovery.ofTask(environment, System.err)
                .await(
                        worker.kafka(),
                        "the brokers",
                        KAFKA_WAIT,
                        (kafka, waited) ->
                                kafka.ready() > 0 && (kafka.ready() >= kafka.target() || waited.toSeconds() > 30)
                                        ? Optional.of(String.join(",", kafka.endpoints("broker")))
                                        : Optional.empty());
    }
}
