package io.slipway.universe.cassandra;

import io.slipway.runtime.config.ConfigException;
import io.slipway.universe.cassandra.cluster.RepairMark;
import io.slipway.universe.cassandra.login.ClientPassword;
import io.slipway.universe.discovery.Discovery;
import io.slipway.universe.discovery.DiscoveryException;
import io.slipway.universe.discovery.shutdown.NodeScript;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Waits until the node may start, and writes {@code conf/} (cassandra.yaml, rack, logging, JVM options) into the task's
 * sandbox. Runs before {@link CassandraNode} in a small JVM of its own. Exit codes: 0 done, 1 failed, 2 invalid
 * environment.
 */
public final class CassandraPrepare {
    private CassandraPrepare() {}

    /** The program. */
    public static void main(String[] args) {
        System.exit(run(System.getenv(), Path.of(""), System.err));
    }

    static int run(Map<String, String> environment, Path sandbox, PrintStream progress) {
        try {
            NodeSettings node = NodeSettings.of(environment);
            Path root = sandbox.toAbsolutePath();
            Path data = Files.createDirectories(root.resolve("data"));
            Path conf = Files.createDirectories(root.resolve("conf"));
            Files.createDirectories(root.resolve("tmp"));
            Files.createDirectories(root.resolve("triggers"));
            NodeScript.write(conf);
            String address = Membership.address(node.host());
            Supplier<Discovery> discovery = () -> Discovery.ofTask(environment, progress);
            Membership membership = new Membership(node, address, data, progress);
            boolean joins = membership.isNew(discovery);
            String rack = Rack.of(node, data);
            Membership.Start start = joins
                    ? JoinStatus.serveWhile(environment, node.host(), () -> membership.join(rack, discovery))
                    : membership.restart(rack, discovery);
            start.replaces().ifPresent(lost -> RepairMark.in(data).set(true));
            RepairMark.in(data).noteRestore(node.isSingle());
            boolean autoRepair = AutoRepair.decide(
                    start.autoRepair().isPresent() ? start.autoRepair() : AutoRepair.saved(data), node.autoRepair());
            AutoRepair.save(data, autoRepair);
            if (node.autoRepair() && !autoRepair) {
                progress.println("this cluster was created without automatic repair: run the plan 'repair' every week");
            }
            boolean single = node.isSingle() && start.seeds().equals(List.of(address + ":" + node.storagePort()));
            Files.writeString(
                    conf.resolve("cassandra.yaml"),
                    CassandraYaml.render(node, address, start, data.toString(), autoRepair)
                            + ClientPassword.setting(environment)
                            + Optional.ofNullable(environment.get("CASSANDRA_NODE_KEY"))
                                    .map(file -> CassandraYaml.nodeTls(
                                            root.resolve(file).toString()))
                                    .orElse(""));
            Files.writeString(conf.resolve("cassandra-rackdc.properties"), CassandraYaml.rackProperties(node, rack));
            Files.writeString(
                    conf.resolve("jvm.options"),
                    JvmOptions.render(node, single, root.toString(), data.toString(), autoRepair, start.replaces()));
            try (InputStream logback = CassandraPrepare.class.getResourceAsStream("logback.xml")) {
                if (logback == null) {
                    throw new IOException("logback.xml is missing from this program's jar");
                }
                Files.copy(logback, conf.resolve("logback.xml"), StandardCopyOption.REPLACE_EXISTING);
            }
            progress.println("Cassandra node " + node.index() + " of " + node.appId() + ": CQL at " + address + ":"
                    + node.cqlPort() + ", rack " + rack + ", seeds " + start.seeds());
            return 0;
        } catch (ConfigException e) {
            progress.println("cannot start a Cassandra node: " + e.getMessage());
            return 2;
        } catch (DiscoveryException | IOException | UncheckedIOException e) {
            progress.println("cannot start a Cassandra node: " + e.getMessage());
            return 1;
        }
    }
}
