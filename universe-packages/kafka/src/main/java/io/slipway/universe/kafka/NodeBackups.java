package io.slipway.universe.kafka;

import io.slipway.runtime.time.Clock;
import io.slipway.universe.discovery.AppState;
import io.slipway.universe.discovery.Discovery;
import io.slipway.universe.discovery.console.ConsoleCommand;
import io.slipway.universe.kafka.access.BrokerConnection;
import io.slipway.universe.kafka.backup.ClusterCopy;
import io.slipway.universe.kafka.backup.CopyFolder;
import io.slipway.universe.kafka.backup.RestoredVolume;
import io.slipway.universe.kafka.disk.DiskLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/**
 * The part of a running node in the cluster's backups of volumes.
 *
 * @param access the fingerprint of the nodes' password; empty without a login
 * @param data the folder of its volume
 */
record NodeBackups(NodeSettings node, String access, Path data, Supplier<Discovery> discovery) {
    /** Loads a restored copy into the formatted storage. Call it before Kafka starts. */
    void restore(Callable<String> growth) throws IOException {
        RestoredVolume volume = new RestoredVolume(data);
        if (node.index() == 0 && volume.isPending()) {
            int brokers = Math.max(node.controllers(), app().target());
            volume.load(data.resolve("logs"), brokers, access, Clock.system().now());
        }
        volume.finish(growth);
    }

    private AppState app() {
        return discovery
                .get()
                .await(node.appId(), "the number of nodes", Duration.ofMinutes(1), (app, waited) -> Optional.of(app));
    }

    /** Adds the command {@code copy} to a console, which the agent runs before a backup. */
    ConsoleCommand addedTo(ConsoleCommand others, BrokerConnection broker, DiskLimits disk) {
        CopyFolder folder = new CopyFolder(data, access, () -> disk.hasSpareRoom(data));
        folder.watch();
        return (arguments, in, out, err) -> {
            if (!arguments.equals(List.of("copy"))) {
                return others.run(arguments, in, out, err);
            }
            try {
                AppState app = app();
                if (node.index() > 0 || (app.target() == 1 && app.instances().size() == 1)) {
                    folder.delete(); // the volume of an only node is saved as it is
                } else {
                    new ClusterCopy(broker, data.resolve("logs"), folder, Clock.system()).update();
                }
                return 0;
            } catch (IOException e) {
                err.println(e.getMessage());
                return 1;
            }
        };
    }
}
