package io.slipway.universe.postgresql;

import io.slipway.client.json.Json;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes a started node ready for clients, and then tidies up regularly. One thread calls {@link #round}. */
final class Upkeep {
    private static final String PROVIDED = "/provided";
    private static final int TIDY_EVERY = 20;

    private final NodeSettings node;
    private final Role role;
    private final Etcd etcd;
    private final Accounts accounts;
    private final Sql sql;
    private final DataFolders folders;
    private final Membership membership;
    private final Patroni patroni;

    private volatile @Nullable History ready;
    private long rounds;

    Upkeep(Role role, Etcd etcd, Accounts accounts, DataFolders folders, Membership membership, Patroni patroni) {
        this.node = accounts.node();
        this.role = role;
        this.etcd = etcd;
        this.accounts = accounts;
        this.sql = accounts.sql();
        this.folders = folders;
        this.membership = membership;
        this.patroni = patroni;
    }

    boolean isReady() {
        return role.serves()
                && role.state().filter(state -> state.history().equals(ready)).isPresent();
    }

    void round() throws IOException {
        ClusterState state = role.state().orElse(null);
        if (state == null || state.primary().isEmpty() || !role.serves()) {
            return;
        }
        if (++rounds % TIDY_EVERY == 0) {
            tidy(state);
        }
        if (!state.history().equals(ready)) {
            requireInSync(state);
            provide(state);
            requireSlots();
            folders.delete(id -> id.compareTo(state.history().id()) < 0);
            ready = state.history();
        }
    }

    /** @throws IllegalStateException with what this node lacks */
    void requireInSync(ClusterState state) {
        if (role.isPrimary()) {
            return;
        } else if (state.leader().equals(node.name())) {
            throw new IllegalStateException("it is being promoted");
        } else if (!state.replicas().contains(node.name()) || !streams(state)) {
            throw new IllegalStateException("it is catching up with the primary");
        } else if (state.isSynchronous()
                && (!state.isStrict() || state.synchronous().isEmpty())) {
            throw new IllegalStateException("no replica is synchronous yet");
        }
    }

    private boolean streams(ClusterState state) {
        return sql.atPrimary(state, "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'")
                .contains(node.name());
    }

    /** A slot comes after its publication, because pgoutput cannot decode WAL from before that. */
    private void provide(ClusterState state) throws IOException {
        String wanted = state.history().id() + node.databases() + node.capture();
        if (!etcd.get(PROVIDED).orElse("").equals(wanted)) {
            Identity.publish(node, accounts.secrets());
            accounts.provide(state);
            etcd.merge(state.history().key("config"), PatroniConfig.slots(node.capture()));
            etcd.put(PROVIDED, wanted);
        }
    }

    private void requireSlots() {
        for (String database : node.capture()) {
            if (!slots("true").contains(database + Accounts.CAPTURE)) {
                throw new IllegalStateException("waiting for the slot " + database + Accounts.CAPTURE);
            }
        }
    }

    private List<String> slots(String condition) {
        return sql.at(node.address("sql"), "SELECT slot_name FROM pg_replication_slots WHERE " + condition);
    }

    private void tidy(ClusterState state) {
        Json kept = role.fresh().config().get("slots");
        for (String slot : slots("NOT active AND slot_name = database || " + Sql.text(Accounts.CAPTURE))) {
            if (kept.isObject() && kept.get(slot).isMissing()) {
                sql.at(node.address("sql"), "SELECT pg_drop_replication_slot(" + Sql.text(slot) + ")");
            }
        }
        if (role.isPrimary() && state.members().size() < role.voters()) {
            membership.prune(state);
        } else if (!state.leader().equals(node.name()) && !streams(state) && lacksWal(state)) {
            System.err.println("the primary no longer has the WAL that this replica needs: copying all data again");
            patroni.reinitialize();
        }
    }

    private boolean lacksWal(ClusterState state) {
        String position = sql.at(
                        node.address("sql"),
                        "SELECT coalesce(greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) + 1, '0/1')")
                .get(0);
        return sql.atPrimary(
                        state,
                        "SELECT min(substr(name, 9)) > substr(pg_walfile_name(" + Sql.text(position)
                                + "), 9) FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{24}$'")
                .contains("t");
    }
}
