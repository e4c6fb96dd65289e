package io.slipway.universe.kafka;

import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Clock;
import io.slipway.universe.discovery.Discovery;
import io.slipway.universe.discovery.DiscoveryException;
import io.slipway.universe.discovery.console.ConsoleServer;
import io.slipway.universe.discovery.health.HealthServer;
import io.slipway.universe.discovery.operation.NodeOperation;
import io.slipway.universe.discovery.operation.OnceServing;
import io.slipway.universe.discovery.operation.OperationServer;
import io.slipway.universe.discovery.shutdown.GracefulShutdown;
import io.slipway.universe.kafka.access.BrokerConnection;
import io.slipway.universe.kafka.access.CredentialFilter;
import io.slipway.universe.kafka.console.TopicConsole;
import io.slipway.universe.kafka.disk.DiskGuard;
import io.slipway.universe.kafka.disk.DiskLimits;
import io.slipway.universe.kafka.operation.KafkaOperations;
import io.slipway.universe.kafka.operation.QuorumMember;
import io.slipway.universe.kafka.operation.RemovedNodes;
import io.slipway.universe.kafka.operation.ReplicaGrowth;
import io.slipway.universe.kafka.quorum.HistoryWatch;
import io.slipway.universe.kafka.quorum.KafkaIds;
import io.slipway.universe.kafka.quorum.Quorum;
import io.slipway.universe.kafka.quorum.QuorumFile;
import io.slipway.universe.kafka.quorum.QuorumState;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Supplier;

/**
 * Runs a Kafka node in this JVM: serves {@code GET /health} and the node's operations at {@code PORT_HEALTH}, formats
 * new storage, and calls Kafka's own main. Needs {@link KafkaPrepare} to have run, and Kafka on the class path. On
 * SIGTERM the node drains and exits with code 143; if the app was scaled in, its replicas are moved to other brokers
 * first ({@link GracefulShutdown}). Other exit codes: 1 the node cannot use its data, 2 invalid environment.
 */
public final class KafkaNode {
    private static final Path CONFIGURATION = Path.of("conf", "server.properties");
    private static final Path DATA = Path.of("data");
    private static final Path LOGS = DATA.resolve("logs");

    private KafkaNode() {}

    /** The program. */
    public static void main(String[] args) throws ReflectiveOperationException {
        String[] arguments;
        try {
            arguments = start(System.getenv());
        } catch (ConfigException e) {
            System.err.println("cannot start a Kafka node: " + e.getMessage());
            System.exit(2);
            return;
        } catch (IllegalStateException | DiscoveryException | IOException | UncheckedIOException e) {
            System.err.println("cannot start a Kafka node: " + e.getMessage());
            System.exit(1);
            return;
        }
        call("kafka.Kafka", "main", new Class<?>[] {String[].class}, (Object) arguments);
    }

    /** Starts all but Kafka itself, and returns the arguments for it. */
    private static String[] start(Map<String, String> environment) throws IOException, ReflectiveOperationException {
        NodeSettings node = NodeSettings.of(environment);
        int healthPort = HealthPort.of(environment);
        DiskLimits disk = DiskLimits.of(environment);
        Properties server = properties(CONFIGURATION);
        NodeAccess wanted = NodeAccess.start(environment, node);
        NodeAccess access = wanted.security().oldProtocol().isEmpty()
                ? wanted
                : wanted.speaking(server.getProperty("inter.broker.listener.name", ""));
        new ProtocolChange(node, access.security()).sharePorts(server);
        BrokerConnection broker = access.broker(node);
        Quorum quorum = Quorum.of(CONFIGURATION);
        QuorumFile file = new QuorumFile(DATA);
        QuorumMember member = new QuorumMember(node.quorumNode(), broker, quorum, DATA, System.out);
        BrokerProbe probe = new BrokerProbe(
                broker, node.index(), Duration.ofSeconds(node.catchUpSeconds()), member::obstacle, Clock.system());
        HistoryWatch history = new HistoryWatch();
        HealthServer health = HealthServer.start(
                node.host(),
                healthPort,
                probe,
                Map.of(
                        "/contents",
                        body -> probe.contents(),
                        QuorumState.PATH,
                        body -> file.state().json(),
                        HistoryWatch.PATH,
                        history::ask));
        Supplier<Discovery> discovery = () -> Discovery.ofTask(environment, System.err);
        Map<String, NodeOperation> operations =
                OnceServing.all(probe::hasCaughtUp, KafkaOperations.of(broker, node.index(), probe::hasServed));
        operations.putAll(access.operations(broker, probe::hasCaughtUp));
        operations.computeIfPresent("in-sync", (name, replicas) -> member.inSync(replicas));
        operations.put("up-to-date", access.upToDate(member.upToDate(discovery)));
        ReplicaGrowth growth = new ReplicaGrowth(broker, server);
        operations.put("grow-replicas", new OnceServing(probe::hasCaughtUp, growth::run));
        RemovedNodes removed = new RemovedNodes(broker, node.quorumNode(), discovery);
        operations.put("forget-removed-nodes", new OnceServing(probe::hasCaughtUp, removed::forget));
        BrokerDecommission leaving = new BrokerDecommission(
                node, broker, quorum, member, () -> discovery.get().find(node.appId()));
        operations.put("has-left", leaving::hasLeft);
        OperationServer.serve(health, environment, node.appId(), node.index(), operations);
        GracefulShutdown.onSigterm(environment, node.appId(), node.index(), leaving);
        applySettings(node, broker);
        if (access.security().authenticates() && Files.exists(LOGS.resolve("meta.properties"))) {
            Daemons.start("administrator", () -> ClusterSettings.addAdministrator(broker, access.security()));
        }
        format(node, access, file);
        NodeBackups backups =
                new NodeBackups(node, access.security().fingerprint().orElse(""), DATA, discovery);
        backups.restore(
                () -> new OnceServing(probe::hasCaughtUp, growth::run).run(Map.of(), (done, total, unit) -> {}));
        history.start(node.quorumNode(), DATA, discovery);
        member.keep();
        ConsoleServer.start(backups.addedTo(new TopicConsole(broker), broker, disk));
        new DiskGuard(broker, node.index(), LOGS, disk, Clock.system(), System.out).start(probe::hasServed);
        return access.arguments(CONFIGURATION);
    }

    private static void applySettings(NodeSettings node, BrokerConnection broker) {
        ClusterSettings.minInSync(node.more()).ifPresent(value -> {
            Daemons.start("cluster-settings", () -> ClusterSettings.apply(broker, ClusterSettings.MIN_IN_SYNC, value));
        });
        if (node.controllers() == 1 && node.index() == 0) {
            Daemons.start("single-node", () -> ClusterSettings.apply(broker, ReplicaGrowth.LIMITED, "true"));
        }
    }

    private static void format(NodeSettings node, NodeAccess access, QuorumFile file)
            throws IOException, ReflectiveOperationException {
        access.checkPassword(DATA.resolve("slipway-access"));
        String clusterId = KafkaIds.cluster(node.appId());
        List<String> options = new ArrayList<>(file.formatOptions(clusterId));
        options.addAll(access.formatArguments());
        prepareStorage(clusterId, LOGS.resolve("meta.properties"), options, CredentialFilter.of(System.out));
        if (file.isDynamic()) {
            file.formatted();
        }
    }

    /**
     * Formats new storage.
     *
     * @param options further ones for Kafka's {@code format}
     * @throws IllegalStateException if the data belongs to another cluster
     */
    static void prepareStorage(String clusterId, Path metadata, List<String> options, PrintStream out)
            throws IOException, ReflectiveOperationException {
        if (isFormatted(clusterId, metadata)) {
            return;
        }
        List<String> format = new ArrayList<>(List.of(
                "format", "--ignore-formatted", "--cluster-id", clusterId, "--config", CONFIGURATION.toString()));
        format.addAll(options);
        Object exit = call(
                "kafka.tools.StorageTool",
                "execute",
                new Class<?>[] {String[].class, PrintStream.class},
                format.toArray(String[]::new),
                out);
        if (!Integer.valueOf(0).equals(exit)) {
            throw new IllegalStateException("cannot format the storage; see the lines above");
        }
    }

    /** @throws IllegalStateException if the data belongs to another cluster */
    static boolean isFormatted(String clusterId, Path metadata) throws IOException {
        if (Files.exists(metadata)) {
            String found = properties(metadata).getProperty("cluster.id", "");
            if (!found.equals(clusterId)) {
                throw new IllegalStateException(
                        "the data in " + metadata.toAbsolutePath().getParent() + " belongs to the Kafka cluster"
                                + " '" + found + "' of another app, expected '" + clusterId + "'. Give this app a"
                                + " volume of its own");
            }
            return true;
        }
        return false;
    }

    private static Properties properties(Path file) throws IOException {
        Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            properties.load(in);
        }
        return properties;
    }

    /** Calls Kafka by reflection: it is not on the class path at compile time. */
    private static Object call(String type, String method, Class<?>[] parameters, Object... arguments)
            throws ReflectiveOperationException {
        try {
            return Class.forName(type).getMethod(method, parameters).invoke(null, arguments);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(type + " failed: " + e.getCause(), e.getCause());
        }
    }
}
