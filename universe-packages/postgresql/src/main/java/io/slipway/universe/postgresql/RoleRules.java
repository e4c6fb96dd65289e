package io.slipway.universe.postgresql;

import java.time.Duration;
import java.util.Optional;

/** Decides what a node runs and which clients it gets. {@link Watchdog} decides when it must stop. Pure. */
final class RoleRules {
    /** A Patroni that stays away from a working etcd for so many rounds hangs. */
    static final int SILENT_ROUNDS_MAX = 60;

    private RoleRules() {}

    /** The state in etcd, and a time before the node asked for it. */
    record Reading(ClusterState state, long askedAt) {
        /** The state is valid for the time of a lease. A single node is the only one that can change it. */
        boolean isValid(long now, int voters, Duration lease) {
            return voters == 1 || now - askedAt < lease.toNanos();
        }
    }

    /** Which virtual IPs lead to the node, and whether the service has a primary. */
    record Routes(boolean writes, boolean reads, boolean hasPrimary) {
        static final Routes NONE = new Routes(false, false, false);
    }

    static Routes routes(ClusterState state, String name, boolean serves, boolean writable) {
        boolean leads = state.leader().equals(name);
        return new Routes(
                leads && writable,
                serves && state.servesReads(name),
                leads ? writable : state.primary().isPresent());
    }

    /** @param running the history for which Patroni runs */
    static boolean keepsPatroni(ClusterState state, Optional<History> running, int silentRounds) {
        return running.equals(Optional.of(state.history())) && silentRounds < SILENT_ROUNDS_MAX;
    }

    /** How a node starts its server. */
    enum Start {
        /** An earlier history still has a primary, or could get one. */
        WAIT,
        /** Patroni copies the data from the primary. */
        COPY,
        /** Patroni starts a standby, and may promote it. That empties unlogged tables and keeps higher limits. */
        STANDBY,
        /** The node takes the lease and starts a primary, which Patroni then takes over. */
        PRIMARY
    }

    /**
     * @param alone whether no other node can have data of this history
     * @param clean whether the data is that of a primary which was shut down
     */
    static Start start(ClusterState state, String name, boolean hasData, boolean alone, boolean clean) {
        boolean otherLeads = !state.leader().isEmpty() && !state.leader().equals(name);
        if (!state.earlier().isEmpty()) {
            return Start.WAIT;
        } else if (!hasData) {
            return otherLeads && state.primary().isPresent() ? Start.COPY : Start.STANDBY;
        }
        return alone && clean && !otherLeads ? Start.PRIMARY : Start.STANDBY;
    }
}
