package io.slipway.topology.network.leader;

import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Zone;
import io.slipway.http.VersionedFeed;
import io.slipway.replication.Decision;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.text.Cidr;
import io.slipway.topology.network.plan.NetworkPlan;
import io.slipway.topology.network.plan.NetworkSettings;
import io.slipway.topology.network.plan.Party;
import io.slipway.topology.network.plan.Peer;
import io.slipway.topology.network.plan.Share;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Keeps the state of the network in the log, and publishes the plan while this master leads. Thread-safe. */
public final class ClusterNetwork {
    private static final Duration WAIT = Duration.ofSeconds(5);
    private static final int PATIENT_TICKS = 10;

    private final NetworkCore core = new NetworkCore();
    private final Shell<NetworkCore, NetworkState.Changed, NetworkState> shell;
    private final Surroundings cluster;
    private final VersionedFeed<NetworkPlan> feed;
    private final AppWishes wishes = new AppWishes();
    private volatile String version = "";

    /** What is durable; null unless this master leads. Owned by the loop. */
    private @Nullable NetworkState durable;

    private long ticksWithoutApps;

    /** Joins the log, which must not have been started yet. */
    public ClusterNetwork(ComponentContext context, ReplicatedLog log, Surroundings cluster) {
        this.cluster = cluster;
        this.feed = new VersionedFeed<>(context.ids().hex(4), 1);
        this.shell = new Shell<>(context.loop(), log, "network", core, this::committed, new Leading());
    }

    /** Returns the settings as this master knows them. */
    public NetworkSettings settings() {
        return core.state().settings();
    }

    /** Returns the shares as this master knows them. */
    public Collection<Share> shares() {
        return core.state().shares().values();
    }

    /** Returns the agents on the network, as this master knows them. */
    public Collection<Peer> peers() {
        return core.state().peers().values();
    }

    /** Returns the present plan, also while the network is off. Only the leader knows all its parts. */
    public NetworkPlan plan() {
        return plan(core.state());
    }

    Surroundings cluster() {
        return cluster;
    }

    List<String> dependentApps() {
        return wishes.dependent();
    }

    /** Returns the version of the last plan. */
    String version() {
        return version;
    }

    /** Completes when the change is durable and published. Fails like {@link Shell#submit}. */
    CompletableFuture<NetworkState> change(UnaryOperator<NetworkState> decide) {
        return shell.submit((present, now) -> {
            NetworkState next = decide.apply(present.state());
            return new Decision<>(
                    next.equals(present.state())
                            ? List.of()
                            : List.of(present.state().changeTo(next)),
                    List.of(next),
                    next);
        });
    }

    /** Follows teams, apps and masters. On the loop only. */
    void tick() {
        if (durable == null || !cluster.leads()) {
            return;
        }
        // The endpoints may follow the log a moment later, and a plan without edge would cut its connections.
        if (!durable.peers().isEmpty() && cluster.apps().isEmpty() && ticksWithoutApps++ < PATIENT_TICKS) {
            return;
        }
        publish(durable);
        if (!withLabels(core.state()).equals(core.state())) {
            CompletableFuture<?> _ = change(this::withLabels);
        }
    }

    private void committed(NetworkState state) {
        durable = state;
        if (feed.present().isPresent()) {
            publish(state);
        }
    }

    private NetworkState withLabels(NetworkState state) {
        return state.withShares(wishes.shares(state.shares(), plan(state)).stream());
    }

    /** A plan that lacks a master would refuse that one's checks, so the first of a leader waits for their names. */
    private void publish(NetworkState state) {
        wishes.read(cluster.apps());
        boolean off = state.peers().isEmpty() && !state.settings().containers();
        NetworkPlan next = off ? NetworkPlan.OFF : plan(state);
        if ((off || (next.masterPort() > 0 && !next.masters().isEmpty()))
                && !feed.present().equals(Optional.of(next))) {
            version = feed.publish(next);
        }
    }

    private NetworkPlan plan(NetworkState state) {
        Zone zone = cluster.zone();
        List<Party> parties = cluster.parties();
        return new NetworkPlan(
                state.settings(),
                List.copyOf(state.peers().values()),
                zone.masters().stream()
                        .flatMap(master -> zone.addresses(master.host()).stream())
                        .filter(Cidr::isAddress)
                        .distinct()
                        .sorted()
                        .toList(),
                zone.masters().stream().mapToInt(Entry.Master::port).max().orElse(0),
                parties,
                List.copyOf(state.shares().values()),
                wishes.running("edge", parties),
                wishes.running("monitoring", parties));
    }

    /** Returns the page for an agent, when the plan has changed or after some seconds; empty without a plan. */
    CompletableFuture<Optional<byte[]>> since(String known) {
        return feed.awaitChange(known, WAIT)
                .thenApply(any -> feed.page(
                        known,
                        (had, plan, present) -> NetworkPlan.JSON.bytes(new NetworkPlan.Page(
                                present, had.isPresent() ? Optional.empty() : Optional.of(plan)))));
    }

    void withdraw() {
        feed.withdraw();
    }

    private final class Leading implements Shell.LeadershipListener<NetworkCore> {
        @Override
        public void leading(NetworkCore present) {
            durable = present.state();
        }

        @Override
        public void following() {
            durable = null;
            withdraw();
        }
    }
}
