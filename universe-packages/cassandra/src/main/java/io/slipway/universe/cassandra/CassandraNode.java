package io.slipway.universe.cassandra;

import io.slipway.client.json.Json;
import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Pause;
import io.slipway.universe.cassandra.beans.CassandraException;
import io.slipway.universe.cassandra.beans.MBeans;
import io.slipway.universe.cassandra.beans.Tables;
import io.slipway.universe.cassandra.cluster.Peers;
import io.slipway.universe.cassandra.cluster.RepairMark;
import io.slipway.universe.cassandra.cluster.RepairNeed;
import io.slipway.universe.cassandra.login.ClientPassword;
import io.slipway.universe.cassandra.shell.CqlShell;
import io.slipway.universe.discovery.AppState;
import io.slipway.universe.discovery.Discovery;
import io.slipway.universe.discovery.DiscoveryException;
import io.slipway.universe.discovery.TaskSettings;
import io.slipway.universe.discovery.console.ConsoleServer;
import io.slipway.universe.discovery.health.HealthServer;
import io.slipway.universe.discovery.operation.NodeOperation;
import io.slipway.universe.discovery.operation.OperationServer;
import io.slipway.universe.discovery.shutdown.GracefulShutdown;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs a Cassandra node in this JVM, serves {@code GET /health} and {@link RingEndpoint} at {@code PORT_HEALTH}, and
 * marks the data once the node has joined. Needs {@link CassandraPrepare} to have run, and Cassandra on the class path.
 * On SIGTERM the node drains and exits with code 143; if the app was scaled in, it is decommissioned first
 * ({@link GracefulShutdown}). Other exit codes: 1 health checks cannot be served, 2 invalid environment, 3 Cassandra
 * failed to start.
 */
public final class CassandraNode {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private CassandraNode() {}

    /** The program. */
    public static void main(String[] args) throws ReflectiveOperationException {
        try {
            Map<String, String> environment = System.getenv();
            NodeSettings node = NodeSettings.of(environment);
            TaskSettings task = new TaskSettings(environment);
            int healthPort = task.port("HEALTH");
            task.throwIfAny();
            Path data = Path.of("data");
            CassandraMBeans cassandra = new CassandraMBeans(MBeans.ofThisJvm());
            Supplier<Optional<AppState>> app =
                    () -> Discovery.ofTask(environment, System.err).find(node.appId());
            String address = Membership.address(node.host());
            CqlProbe probe = new CqlProbe(address, node.cqlPort());
            Peers peers = new Peers(node.index(), app);
            HealthServer server = HealthServer.start(
                    node.host(),
                    healthPort,
                    new Readiness(probe, address + ":" + node.storagePort(), node.index(), app),
                    Map.of(
                            RingView.PATH,
                            new RingEndpoint(cassandra, data.toFile(), app),
                            "/contents",
                            body -> contents(cassandra)));
            RepairNeed need = new RepairNeed(RepairMark.in(data));
            Map<String, NodeOperation> operations =
                    new NodeOperations(cassandra.storage(), peers, probe, data, need).all(node, environment);
            OperationServer.serve(server, environment, node.appId(), node.index(), operations);
            InetSocketAddress cql = new InetSocketAddress(address, node.cqlPort());
            ConsoleServer.start((arguments, in, out, err) ->
                    CqlShell.run(cql, ClientPassword.of(environment), arguments, in, out, err));
            GracefulShutdown.onSigterm(
                    environment, node.appId(), node.index(), new NodeDecommission(cassandra, peers, data));
            NodeOperation cleanup = Objects.requireNonNull(operations.get("cleanup"));
            Housekeeping housekeeping = new Housekeeping(cassandra.storage(), peers, cleanup, need, data, System.err);
            Daemons.start("housekeeping", () -> {
                markOnceJoined(probe, cassandra, data);
                housekeeping.run();
            });
        } catch (ConfigException e) {
            System.err.println("cannot start a Cassandra node: " + e.getMessage());
            System.exit(2);
        } catch (DiscoveryException | UncheckedIOException e) {
            System.err.println("cannot start a Cassandra node: " + e.getMessage());
            System.exit(1);
        }
        try {
            // A node that dies while it flushes a DROP keeps the table without its columns, and could not start again.
            System.getProperties().putIfAbsent("cassandra.ignore_corrupted_schema_tables", "true");
            ReplacedPort.adopt();
            Class.forName("org.apache.cassandra.service.CassandraDaemon")
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) args);
        } catch (CassandraException e) {
            System.err.println(e.getMessage());
            System.exit(3);
        } catch (InvocationTargetException e) {
            System.err.println("Cassandra failed: " + e.getCause());
            System.exit(3);
        }
    }

    /** The keyspaces of clients, as {@code {"keyspaces":["shop"]}}. */
    private static String contents(CassandraMBeans cassandra) {
        return Json.object()
                .with("keyspaces", Json.texts(new Tables(cassandra.storage().beans()).clientKeyspaces()))
                .toString();
    }

    /** Waits for the native transport, which a node opens only after it has joined. */
    private static void markOnceJoined(CqlProbe probe, CassandraMBeans cassandra, Path data) {
        while (probe.get().isPresent()) {
            if (cassandra.storage().hasFailedToJoin()) {
                System.err.println("this node could not copy its data and stops, to try again; the log above says why");
                System.exit(3);
            }
            Pause.unlessInterrupted(POLL_INTERVAL);
        }
        try {
            ReplaceAttempts.in(data).clear();
            DataMarkers.joined(data, cassandra.storage().hostId());
        } catch (IOException | IllegalStateException e) {
            System.err.println("cannot mark " + data.toAbsolutePath() + " as joined: " + e.getMessage()
                    + "; after a restart it will wait to join again");
        }
    }
}
