package io.slipway.universe.kafka;

import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.time.Clock;
import io.slipway.universe.discovery.Discovery;
import io.slipway.universe.discovery.DiscoveryException;
import io.slipway.universe.discovery.health.HealthServer;
import io.slipway.universe.discovery.shutdown.NodeScript;
import io.slipway.universe.kafka.backup.RestoredVolume;
import io.slipway.universe.kafka.operation.KafkaOperations;
import io.slipway.universe.kafka.operation.KeptRetention;
import io.slipway.universe.kafka.quorum.KafkaIds;
import io.slipway.universe.kafka.quorum.Quorum;
import io.slipway.universe.kafka.quorum.QuorumFile;
import io.slipway.universe.kafka.quorum.QuorumStart;
import io.slipway.universe.kafka.quorum.QuorumState;
import io.slipway.universe.kafka.quorum.Voter;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds the other nodes and writes {@code conf/server.properties} and {@code conf/log4j2.xml} into the task's sandbox.
 * Runs before {@link KafkaNode} in a small JVM of its own. Exit codes: 0 done, 1 failed, 2 invalid environment.
 */
public final class KafkaPrepare {
    private KafkaPrepare() {}

    /** The program. */
    public static void main(String[] args) {
        System.exit(run(System.getenv(), Path.of(""), System.err));
    }

    static int run(Map<String, String> environment, Path sandbox, PrintStream progress) {
        try {
            NodeSettings node = NodeSettings.of(environment);
            int healthPort = HealthPort.of(environment);
            Path data = sandbox.toAbsolutePath().resolve("data");
            NodeAccess wanted = NodeAccess.start(environment, node);
            NodeAccess access = wanted.speaking(new ProtocolChange(node, wanted.security())
                    .choose(data, () -> Discovery.ofTask(environment, progress)));
            Quorum quorum = quorum(node, access, healthPort, data, environment, progress);
            Path conf = Files.createDirectories(sandbox.toAbsolutePath().resolve("conf"));
            NodeScript.write(conf);
            Files.writeString(
                    conf.resolve("server.properties"),
                    ServerProperties.render(
                            node,
                            access.security(),
                            quorum,
                            Rack.of(
                                    node,
                                    () -> Discovery.ofTask(environment, progress)
                                            .find(node.appId())),
                            data.resolve("logs").toString()));
            try (InputStream log4j = KafkaPrepare.class.getResourceAsStream("log4j2.xml")) {
                if (log4j == null) {
                    throw new IOException("log4j2.xml is missing from this program's jar");
                }
                Files.copy(log4j, conf.resolve("log4j2.xml"), StandardCopyOption.REPLACE_EXISTING);
            }
            progress.println("Kafka node " + node.index() + " of " + node.appId() + ": brokers at " + node.host() + ":"
                    + node.brokerPort() + ", controllers " + quorum.controllers());
            Voter.hostOfMajority(quorum.controllers())
                    .ifPresent(host -> progress.println("Warning: most of the controllers run on " + host + ". Kafka"
                            + " stops if this host fails. Run each controller on a host of its own."));
            return 0;
        } catch (ConfigException e) {
            progress.println("cannot start a Kafka node: " + e.getMessage());
            return 2;
        } catch (DiscoveryException | IllegalStateException | IOException | UncheckedIOException e) {
            progress.println("cannot start a Kafka node: " + e.getMessage());
            return 1;
        }
    }

    /** Other nodes ask this one for its state while it waits for them. */
    private static Quorum quorum(
            NodeSettings node,
            NodeAccess access,
            int healthPort,
            Path data,
            Map<String, String> environment,
            PrintStream progress)
            throws IOException {
        QuorumFile file = new QuorumFile(data);
        Supplier<Discovery> discovery = () -> Discovery.ofTask(environment, progress);
        QuorumStart start = new QuorumStart(
                node.quorumNode(), data, address -> KafkaOperations.voters(access.broker(address)), progress);
        RestoredVolume volume = new RestoredVolume(data);
        boolean restored = node.index() == 0 && volume.isPending();
        boolean copy = restored && volume.keepOnlyCopy();
        // What this node cannot start from must not cost the others their data.
        new KeptRetention(data)
                .replace(
                        node.appId(),
                        environment.getOrDefault("SLIPWAY_INSTALLATION", ""),
                        node.retentionHours(),
                        node.more());
        if (restored) {
            KafkaNode.isFormatted(KafkaIds.cluster(node.appId()), data.resolve("logs/meta.properties"));
            access.checkPassword(data.resolve("slipway-access"));
            start.restored(copy, Clock.system().now());
        }
        HealthServer server = HealthServer.start(
                node.host(),
                healthPort,
                () -> Optional.of("the node is waiting for the others"),
                Map.of(QuorumState.PATH, body -> file.state().json()));
        try {
            if (restored) {
                start.awaitFollowers(discovery);
                if (!copy) {
                    volume.accept();
                }
            }
            return start.await(discovery);
        } finally {
            server.close();
        }
    }
}
