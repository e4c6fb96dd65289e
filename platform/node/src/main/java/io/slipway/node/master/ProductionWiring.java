package io.slipway.node.master;

import io.slipway.access.permissions.Requester;
import io.slipway.alerts.Alerts;
import io.slipway.alerts.state.Outbox;
import io.slipway.alerts.state.Receiver;
import io.slipway.backups.store.BackupLocation;
import io.slipway.client.Backups;
import io.slipway.http.HttpHandler;
import io.slipway.marathonapi.PathId;
import io.slipway.master.health.NodeHealth;
import io.slipway.master.view.AgentView;
import io.slipway.master.view.MasterView;
import io.slipway.problems.production.ClusterFacts;
import io.slipway.problems.production.ClusterFacts.Protection;
import io.slipway.problems.production.ProductionApi;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.loop.Blocking;
import io.slipway.topology.network.plan.NetworkSettings;
import io.slipway.topology.network.plan.TeamMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Collects what the production check needs from the components of the leader. */
record ProductionWiring(Foundation base, SharedComponents shared) {
    private static final String INSTALLER_ACCOUNT = "slipway-installer";
    private static final String FORWARDING_UNIT = "slipway-agent-log-forwarding";

    /** A network file system whose server is away does not answer at all. */
    private static final long MOUNT_SECONDS = 3;

    static HttpHandler api(Wiring.Context context) {
        return new ProductionApi(
                        Components.onSharedLoop(context.base()),
                        context.base().log(),
                        new ProductionWiring(context.base(), context.shared())::facts,
                        request -> request.attached(Requester.class)
                                .map(sender -> sender.identity().name())
                                .orElse(""))
                .handler();
    }

    private CompletableFuture<ClusterFacts> facts() {
        Optional<String> location = shared.volumeBackups().location();
        CompletableFuture<Boolean> local = CompletableFuture.supplyAsync(
                        () -> location.filter(ProductionWiring::isOnOwnDisk).isPresent(), Blocking.THREADS)
                .completeOnTimeout(false, MOUNT_SECONDS, TimeUnit.SECONDS);
        CompletableFuture<Backups.Data> listing = shared.volumeBackups().list(app -> true);
        CompletableFuture<Alerts.State> alerts = shared.alerts().state();
        CompletableFuture<List<ClusterFacts.Agent>> agents =
                shared.master().view().thenCombine(shared.problems().nodeHealth(), ProductionWiring::agents);
        return CompletableFuture.allOf(local, listing, alerts, agents).thenApplyAsync(done -> {
            NetworkSettings network = shared.containers().settings();
            Backups.Data data = listing.join();
            return new ClusterFacts(
                    masters(),
                    agents.join(),
                    new ClusterFacts.Network(
                            network.containers(),
                            network.containers() && network.wireguard(),
                            network.teams() == TeamMode.CLOSED,
                            network.ports().mode() == TeamMode.CLOSED),
                    new ClusterFacts.Backups(
                            location,
                            local.join(),
                            data.volumesOn(),
                            data.clusterReadBack().isPresent()),
                    data.volumes().stream()
                            .filter(row -> !row.state().matches("removed|lost"))
                            .map(row -> new ClusterFacts.Data(
                                    row.app(), row.name(), protection(row, data.volumesOn()), row.ownBackups()))
                            .toList(),
                    receivers(alerts.join()),
                    shared.scheduler()
                            .groups()
                            .orElseThrow(() -> new NotLeadingException("the scheduler has not taken over"))
                            .allRunSpecs()
                            .toList(),
                    path -> !shared.enforcement().confines(path),
                    this::hosts,
                    files());
        });
    }

    private int hosts(PathId app) {
        return (int) shared.scheduler().snapshot().instances().getOrDefault(app, List.of()).stream()
                .filter(instance -> instance.isActive() && instance.run() != null)
                .map(instance -> instance.placed().agentId())
                .distinct()
                .count();
    }

    private Map<String, String> files() {
        Map<String, String> files = new HashMap<>();
        shared.folders().known().folders().values().stream()
                .flatMap(folder -> folder.entries().values().stream())
                .forEach(entry -> files.put(entry.key().id(), entry.file()));
        return files;
    }

    private ClusterFacts.Masters masters() {
        return new ClusterFacts.Masters(
                base.raft().members().size(),
                shared.auth().isOn() && base.config().tls().isPresent(),
                shared.auth().users().accounts().user(INSTALLER_ACCOUNT).isPresent(),
                base.raft().encryptionKey().isPresent(),
                shared.policies().state().enforces());
    }

    /** Only an agent that answers can lack the unit that forwards. */
    private static List<ClusterFacts.Agent> agents(MasterView view, List<NodeHealth> health) {
        Set<String> silent = health.stream()
                .filter(node -> node.answered()
                        && node.units().stream().noneMatch(unit -> unit.id().equals(FORWARDING_UNIT)))
                .map(NodeHealth::mesosId)
                .collect(Collectors.toSet());
        return view.agents().stream()
                .filter(AgentView::connected)
                .map(agent -> new ClusterFacts.Agent(
                        agent.info().hostname(),
                        agent.info().enforcesDisk(),
                        !silent.contains(agent.id().value())))
                .toList();
    }

    private static Protection protection(Backups.DataVolume row, boolean scheduled) {
        if (!row.state().equals("present")) {
            return Protection.OUT_OF_REACH;
        }
        if (row.skipped()) {
            return Protection.SWITCHED_OFF;
        }
        if (!scheduled || row.last().isEmpty()) {
            return Protection.NO_BACKUP;
        }
        return row.readBack().isPresent() ? Protection.READ_BACK : Protection.UNREAD;
    }

    private static ClusterFacts.Receivers receivers(Alerts.State alerts) {
        List<Receiver> all = alerts.outboxes().stream().map(Outbox::receiver).toList();
        return new ClusterFacts.Receivers(
                all.stream()
                        .anyMatch(one -> one.type() != Receiver.Type.HEARTBEAT
                                && (one.route().teams().isEmpty() || one.route().fallback())),
                all.stream().anyMatch(one -> one.type() == Receiver.Type.HEARTBEAT));
    }

    private static boolean isOnOwnDisk(String location) {
        try {
            return location.startsWith("/")
                    && BackupLocation.isLocalDisk(
                            Files.getFileStore(Path.of(location)).type());
        } catch (IOException e) {
            return false; // the problem backup-failed reports a folder that cannot be used
        }
    }
}
