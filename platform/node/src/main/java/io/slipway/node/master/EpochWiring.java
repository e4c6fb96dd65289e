package io.slipway.node.master;

import io.slipway.http.NetworkTransport;
import io.slipway.http.RecentTransports;
import io.slipway.membership.epoch.EpochFiles;
import io.slipway.membership.epoch.Epochs;
import io.slipway.membership.epoch.Fence;
import io.slipway.node.process.Home;
import io.slipway.replication.LogException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Connects the {@link Epochs} of a master with its home, its log and the network. */
final class EpochWiring {
    private static final Duration LIMIT = Duration.ofSeconds(3);
    private static final int FORMER_MAX = 16;

    private final Foundation base;
    private List<URI> doors;

    private EpochWiring(Foundation base) {
        this.base = base;
        this.doors = List.of(base.config().frontDoor());
    }

    /** Empty unless a restore has replaced the master of this home. */
    static Optional<Fence> fence(Home home) {
        return Fence.of(files(home));
    }

    private static EpochFiles files(Home home) {
        return new EpochFiles.Folder(home.resolve("log"));
    }

    static Epochs start(Foundation base, Optional<PendingRestore> restored, Consumer<String> onFenced) {
        RecentTransports network = new RecentTransports(
                door -> new NetworkTransport(
                        door, LIMIT, LIMIT, base.config().tls().map(ControlPlane.Tls::masters)),
                FORMER_MAX);
        return new Epochs(
                base.shared(),
                base.log(),
                new Epochs.Self(
                        base.clusterName(), new EpochWiring(base)::doors, network::to, files(base.home()), onFenced),
                restored.map(pending ->
                        new Epochs.Restore(pending.at(), pending.afterEpoch().orElse(0L))));
    }

    /** A single master does not ask its log, which blocks callers while it starts. */
    private List<URI> doors() {
        try {
            if (base.config().membership().isReplicated()) {
                doors = List.copyOf(MonitoringWiring.doors(base).values());
            }
            return doors;
        } catch (LogException closed) {
            return doors;
        }
    }
}
