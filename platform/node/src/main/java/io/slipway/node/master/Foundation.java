package io.slipway.node.master;

import io.slipway.events.EventFile;
import io.slipway.http.HttpTransport;
import io.slipway.http.RecentTransports;
import io.slipway.membership.LeaderLocation;
import io.slipway.membership.Leadership;
import io.slipway.membership.LogMembership;
import io.slipway.membership.LogMetrics;
import io.slipway.membership.MembershipEvents;
import io.slipway.node.process.Home;
import io.slipway.node.process.NodeException;
import io.slipway.node.process.ProcessContext;
import io.slipway.node.settings.LogKeyFile;
import io.slipway.node.settings.MembershipSettings;
import io.slipway.replication.FormatLevel;
import io.slipway.replication.MeasuredLog;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.raft.RaftLog;
import io.slipway.runtime.component.ComponentContext;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * What all components of a master are started on.
 *
 * @param home the folder with its state
 * @param raft the members of the log
 * @param log the same log with metrics; components join it before it starts
 * @param shared the context of small components that share an event loop
 */
record Foundation(
        ProcessContext process,
        ControlPlane.Config config,
        Home home,
        RaftLog raft,
        ReplicatedLog log,
        Leadership leadership,
        ComponentContext shared,
        EventFile events,
        RecentTransports masters) {
    private static final Duration READY_LIMIT = Duration.ofSeconds(60);
    private static final int MASTERS_MAX = 16;

    /** @param schedules whether the scheduler has taken over */
    static Foundation open(
            ProcessContext process,
            ControlPlane.Config config,
            Home home,
            UnaryOperator<ReplicatedLog> joined,
            BooleanSupplier schedules,
            Consumer<String> onFailure) {
        RaftLog raft = new RaftLog(config.membership()
                .log(home)
                .withTls(config.tls().map(ControlPlane.Tls::log))
                .withCipher(LogKeyFile.of(config.logKeyFile(), home.resolve("")).open()));
        ReplicatedLog log = joined.apply(new MeasuredLog(raft, process.metrics(), process.clock()));
        ComponentContext shared = process.component("node");
        // A cluster in one process has no node of another version, and so nothing to finalize.
        int lowest = config.agentProof().isPresent() ? FormatLevel.OLDEST : FormatLevel.LATEST;
        raft.keepFormatLevel(shared.loop(), lowest, home.resolve("backups"));
        raft.announce(config.frontDoor());
        Leadership.Self self = new Leadership.Self(config.membership().self(), config.frontDoor());
        Leadership leadership =
                new Leadership(self, shared.loop(), log, raft::leader, schedules, raft::majorityContactMs, onFailure);
        return new Foundation(
                process,
                config,
                home,
                raft,
                log,
                leadership,
                shared,
                process.openEventLog(home),
                new RecentTransports(door -> ControlPlane.toMaster(config, door), MASTERS_MAX));
    }

    /** Differs between a cluster and a trial copy of it. Clusters of one process all have the same id. */
    String clusterName() {
        MembershipSettings members = config.membership();
        return members.equals(MembershipSettings.single()) ? home.resolve("").toString() : members.cluster();
    }

    /** The context of a component with an event loop of its own. */
    ComponentContext component(String name) {
        return process.component(name, events);
    }

    /** Reaches a member's front door as a node of the cluster; empty while its address is not known. */
    Optional<HttpTransport> toMaster(String id) {
        return Optional.ofNullable(raft.doors().get(id))
                .or(() -> leadership.url(id))
                .map(masters::to);
    }

    /** From now on the components get the state of the cluster. */
    void startLog() {
        boolean replicated = config.membership().isReplicated();
        if (replicated) {
            MembershipEvents.start(shared.loop(), LogMembership.of(raft), events);
        }
        log.start();
        LogMetrics.register(process.metrics(), raft);
        if (!replicated) {
            awaitLeadership(leadership);
        }
    }

    private static void awaitLeadership(Leadership leadership) {
        LeaderLocation leader = leadership.awaitLeader(READY_LIMIT).join();
        if (leader instanceof LeaderLocation.Unknown unknown) {
            throw new NodeException("the only master did not become the leader within " + READY_LIMIT.toSeconds()
                    + " s: " + unknown.reason());
        }
    }
}
