package io.slipway.universe.cassandra;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Renders the {@code @file} with the options of the node's JVM. */
final class JvmOptions {
    /** JDK internals that Cassandra 5.0 needs on Java 17. */
    private static final List<String> MODULES = List.of(
            "--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-exports=java.management.rmi/com.sun.jmx.remote.internal.rmi=ALL-UNNAMED",
            "--add-exports=java.rmi/sun.rmi.registry=ALL-UNNAMED",
            "--add-exports=java.rmi/sun.rmi.server=ALL-UNNAMED",
            "--add-exports=java.sql/java.sql=ALL-UNNAMED",
            "--add-exports=java.base/java.lang.ref=ALL-UNNAMED",
            "--add-exports=jdk.unsupported/sun.misc=ALL-UNNAMED",
            "--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED",
            "--add-exports=jdk.attach/sun.tools.attach=ALL-UNNAMED",
            "--add-opens=java.base/java.lang.module=ALL-UNNAMED",
            "--add-opens=java.base/jdk.internal.loader=ALL-UNNAMED",
            "--add-opens=java.base/jdk.internal.ref=ALL-UNNAMED",
            "--add-opens=java.base/jdk.internal.reflect=ALL-UNNAMED",
            "--add-opens=java.base/jdk.internal.math=ALL-UNNAMED",
            "--add-opens=java.base/jdk.internal.module=ALL-UNNAMED",
            "--add-opens=java.base/jdk.internal.util.jar=ALL-UNNAMED",
            "--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-opens=java.base/java.io=ALL-UNNAMED",
            "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
            "--add-opens=jdk.compiler/com.sun.tools.javac=ALL-UNNAMED",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "--add-opens=java.base/java.util=ALL-UNNAMED");

    private JvmOptions() {}

    /**
     * @param single whether there is no other node
     * @param sandbox the task's folder
     * @param data the persistent data folder
     * @param autoRepair {@link AutoRepair} of the cluster
     * @param replaces the lost member whose place the node takes, as {@code address:storage port}
     */
    static String render(
            NodeSettings node,
            boolean single,
            String sandbox,
            String data,
            boolean autoRepair,
            Optional<String> replaces) {
        List<String> lines = new ArrayList<>();
        lines.add("-Xms" + node.heapMb() + "m");
        lines.add("-Xmx" + node.heapMb() + "m");
        lines.add(node.heapMb() <= 1024 ? "-XX:+UseSerialGC" : "-XX:+UseG1GC");
        lines.add("-XX:MaxDirectMemorySize=" + Math.max(128, node.heapMb() / 2) + "m");
        lines.add("-Xss256k");
        lines.add("-XX:+ExitOnOutOfMemoryError");
        lines.add("-XX:+PerfDisableSharedMem");
        lines.add("-Djdk.attach.allowAttachSelf=true");
        lines.add("-Dio.netty.tryReflectionSetAccessible=true");
        lines.add("-Dio.netty.allocator.useCacheForAllThreads=true");
        lines.add("-Djava.net.preferIPv4Stack=true");
        // This clock only serves timeouts. Its default tick of 2 ms is a quarter of what an idle node costs.
        lines.add("-Dcassandra.approximate_time_precision_ms=20");
        lines.addAll(MODULES);
        lines.add(property("java.io.tmpdir", sandbox + "/tmp"));
        lines.add(property("cassandra.config", "file://" + sandbox + "/conf/cassandra.yaml"));
        lines.add(property("logback.configurationFile", "file://" + sandbox + "/conf/logback.xml"));
        lines.add(property("cassandra.storagedir", data));
        lines.add(property("cassandra.triggers_dir", sandbox + "/triggers"));
        lines.add(property("cassandra-foreground", "yes"));
        if (autoRepair) {
            lines.add(property(AutoRepair.PROPERTY, "true"));
        }
        // A node that was interrupted while it joined copies all data again: it may have missed writes meanwhile.
        lines.add(property("cassandra.reset_bootstrap_progress", "true"));
        replaces.ifPresent(member -> {
            lines.add(property(ReplacedPort.PROPERTY, member));
            // Cassandra also waits that long for a sign of the lost member, which the others already count as down.
            lines.add(
                    property("cassandra.broadcast_interval_ms", Integer.toString(Math.max(1000, node.ringDelayMs()))));
        });
        if (single) {
            // A single node has no ring to watch and no gossip to wait for.
            lines.add(property("cassandra.ring_delay_ms", "100"));
            lines.add(property("cassandra.skip_wait_for_gossip_to_settle", "0"));
        } else {
            lines.add(property("cassandra.ring_delay_ms", Integer.toString(node.ringDelayMs())));
        }
        return String.join("\n", lines) + "\n";
    }

    private static String property(String name, String value) {
        return "\"-D" + name + "=" + value.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }
}
