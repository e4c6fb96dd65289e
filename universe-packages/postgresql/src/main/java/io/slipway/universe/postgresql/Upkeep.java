package io.slipway.universe.postgresql;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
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

    /** Returns what the node waits for. */
    Optional<String> round() throws IOException {
        ClusterState state = role.state().orElse(null);
        if (state == null || state.primary().isEmpty() || !role.serves()) {
            return Optional.empty();
        }
        if (++rounds % TIDY_EVERY == 0) {
            tidy(state);
        }
        return state.history().equals(ready) ? Optional.empty() : prepare(state);
    }

    private Optional<String> prepare(ClusterState state) throws IOException {
        Optional<String> behind = whyBehind(state);
        if (behind.isPresent()) {
            return behind;
        }
        provide(state);
        Optional<String> slot = node.capture().isEmpty()
                ? Optional.empty()
                : UpkeepRules.missingSlot(node.capture(), sql.atPrimary(state, Sql.CLOSED), slots("true"));
        if (slot.isEmpty()) {
            folders.retire(state.history(), etcd.get(Restore.UNARCHIVED).orElse(""));
            new RestoredCopy(folders).settle(etcd);
            ready = state.history();
        }
        return slot.map(name -> "waiting for the slot " + name);
    }

    Optional<String> whyBehind(ClusterState state) {
        return UpkeepRules.whyBehind(
                state, node.name(), role.isPrimary(), state.replicas().contains(node.name()) && streams(state));
    }

    private boolean streams(ClusterState state) {
        return sql.atPrimary(state, "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'")
                .contains(node.name());
    }

    /** A slot comes after its publication, because pgoutput cannot decode WAL from before that. */
    private void provide(ClusterState state) throws IOException {
        String wanted = state.history().id() + node.databases() + node.capture() + node.tls();
        if (!etcd.get(PROVIDED).orElse("").equals(wanted)) {
            Identity.publish(node, accounts.secrets());
            accounts.provide(state);
            etcd.merge(state.history().key("config"), PatroniConfig.slots(node.capture()));
            etcd.put(PROVIDED, wanted);
        }
    }

    private List<String> slots(String condition) {
        return sql.at(node.address("sql"), "SELECT slot_name FROM pg_replication_slots WHERE " + condition);
    }

    private void tidy(ClusterState state) {
        List<String> idle = slots("NOT active AND slot_name = database || " + Sql.text(Accounts.CAPTURE));
        for (String slot : UpkeepRules.obsoleteSlots(role.fresh(), idle)) {
            sql.at(node.address("sql"), "SELECT pg_drop_replication_slot(" + Sql.text(slot) + ")");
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
