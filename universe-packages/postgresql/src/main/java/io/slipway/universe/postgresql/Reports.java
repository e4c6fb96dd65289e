package io.slipway.universe.postgresql;

import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What a node tells users about its service. */
record Reports(Role role, Sql sql, Backups backups, NodeSettings node) {
    private static final String WARNINGS = """
            SELECT 'WAL is not archived, and fills the disk; the log of the primary says why' FROM pg_stat_archiver
              WHERE current_setting('archive_mode') = 'on'
              AND last_failed_time > coalesce(last_archived_time, '-infinity');
            SELECT 'the slot ' || slot_name || ' has lost WAL; drop it, and let its reader take a new snapshot'
              FROM pg_replication_slots WHERE slot_type = 'logical' AND wal_status = 'lost';
            SELECT 'the slot ' || slot_name || ' will soon lose WAL; start its reader, or empty postgresql.capture'
              FROM pg_replication_slots WHERE slot_type = 'logical'
              AND safe_wal_size < pg_size_bytes(current_setting('max_slot_wal_keep_size')) / 2;
            SELECT 'data and WAL take ' || mb || ' of ' || :disk || ' MB; raise node.disk'
              FROM (SELECT round((sum(pg_database_size(oid))
              + (SELECT sum(size) FROM pg_ls_waldir())) / 1048576) mb FROM pg_database) used WHERE mb > 0.9 * :disk;
            """;

    static String list(String name, Stream<Json> rows) {
        return Json.object().with(name, Json.array(rows.toList())).toString();
    }

    String members() {
        ClusterState state = role.fresh();
        return list(
                "members",
                state.members().values().stream()
                        .map(one -> Json.object()
                                .with("node", one.name())
                                .with(
                                        "role",
                                        one.name().equals(state.leader())
                                                ? "primary"
                                                : state.synchronous().contains(one.name()) ? "synchronous" : "replica")
                                .with("state", one.state())
                                .with("address", one.address())
                                .with("timeline", one.timeline())
                                .with("bytesBehind", state.lag(one))));
    }

    String warnings() {
        ClusterState state = role.fresh();
        List<String> all = new ArrayList<>(
                state.primary().isEmpty()
                        ? List.of("there is no primary")
                        : sql.atPrimary(state, "\\set disk " + node.diskMb() + "\n" + WARNINGS));
        if (state.isStrict() && state.synchronous().isEmpty()) {
            all.add("no replica is synchronous, so commits wait");
        }
        state.members().values().stream()
                .filter(ClusterState.Member::needsRestart)
                .forEach(one -> all.add(one.name() + " needs a restart for changed parameters"));
        if (state.members().values().stream().anyMatch(ClusterState.Member::raisesShortLease)) {
            node.shortLease().ifPresent(all::add);
        }
        String failure = backups.outcome().failure();
        if (backups.backRest().isOn() && !failure.isEmpty()) {
            all.add("the last backup has failed: " + failure);
        }
        return list("warnings", all.stream().map(Json::of));
    }
}
