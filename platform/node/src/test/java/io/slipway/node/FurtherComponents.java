package io.slipway.node;

import io.slipway.dns.names.Zone;
import io.slipway.endpoints.AppEndpoints;
import io.slipway.folders.FolderCluster;
import io.slipway.folders.Folders;
import io.slipway.folders.ledger.Contents;
import io.slipway.http.LoopbackTransport;
import io.slipway.http.Router;
import io.slipway.marathonapi.PathId;
import io.slipway.master.view.MasterView;
import io.slipway.membership.epoch.EpochFiles;
import io.slipway.membership.epoch.Epochs;
import io.slipway.problems.production.ProductionApi;
import io.slipway.replication.ReplicatedLog;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.topology.network.leader.ClusterNetwork;
import io.slipway.topology.network.leader.Surroundings;
import io.slipway.topology.network.plan.Party;
import io.slipway.volumes.backups.VolumeBackups;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The components that an {@link EarlierHome} needs in addition for homes from format level 3 on. */
final class FurtherComponents {
    private final Epochs.Self self;
    Folders folders;
    ClusterNetwork network;
    VolumeBackups volumeBackups;
    Epochs epochs;

    FurtherComponents(String cluster, String door) {
        self = new Epochs.Self(
                cluster,
                () -> List.of(URI.create(door)),
                other -> new LoopbackTransport(new Router()),
                new EpochFiles.Memory(new ConcurrentHashMap<>()),
                reason -> {});
    }

    ReplicatedLog join(ComponentContext context, ReplicatedLog log) {
        folders = new Folders(context, log, new Silent());
        network = new ClusterNetwork(context, log, new Silent());
        volumeBackups = new VolumeBackups(context, log);
        epochs = new Epochs(context, log, self, Optional.empty());
        var unused = new ProductionApi(context, log, CompletableFuture::new, request -> "");
        return log;
    }

    /** A cluster that tells these components nothing, so that they keep what they have read. */
    private static final class Silent implements Surroundings, FolderCluster {
        @Override
        public boolean leads() {
            return false;
        }

        @Override
        public Zone zone() {
            return Zone.EMPTY;
        }

        @Override
        public PersistentMap<PathId, AppEndpoints> apps() {
            return PersistentMap.of();
        }

        @Override
        public List<Party> parties() {
            return List.of();
        }

        @Override
        public boolean confines() {
            return true;
        }

        @Override
        public CompletableFuture<MasterView> view() {
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<Contents> contents() {
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<List<String>> clear(PathId path) {
            return new CompletableFuture<>();
        }
    }
}
