package io.slipway.universe.postgresql;

import io.slipway.client.ServiceReports;
import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What a node tells users about its service. */
record Reports(Role role, Sql sql, Backups backups, NodeSettings node) {
    private static final String WARNINGS = """
            SELECT 'WAL is not archived, and fills the disk; the log of the primary says why' FROM pg_stat_archiver
              WHERE current_setting('archive_mode') = 'on'
              AND last_failed_time > coalesce(last_archived_time, '-infinity');
            SELECT 'the slot ' || slot_name || ' has lost WAL; drop it, and let its reader take a new snapshot,'
                || ' which has no record of the rows that were deleted meanwhile'
              FROM pg_replication_slots WHERE slot_type = 'logical' AND wal_status = 'lost';
            SELECT 'the slot ' || slot_name || ' will soon lose WAL; ' || CASE WHEN active
                THEN 'its reader is slow or confirms nothing, as Debezium does without heartbeat.interval.ms'
                ELSE 'start its reader, or empty postgresql.capture' END
              FROM pg_replication_slots WHERE slot_type = 'logical'
              AND safe_wal_size < pg_size_bytes(current_setting('max_slot_wal_keep_size')) / 2;
            SELECT 'the database ' || datname || ' is partly dropped; drop it again, or restore a backup'
              FROM pg_database WHERE datconnlimit = -2;
            SELECT 'the database ' || datname || ' has pages with wrong checksums; restore a backup'
              FROM pg_stat_database WHERE checksum_failures > 0 AND datname IS NOT NULL;
            SELECT 'data and WAL take ' || mb || ' of ' || :disk || ' MB; raise node.disk'
              FROM (SELECT round((sum(pg_database_size(oid))
              + (SELECT sum(size) FROM pg_ls_waldir())) / 1048576) mb FROM pg_database) used WHERE mb > 0.9 * :disk;
            """;

    private static final String WAL_SETTINGS = """
        SELECT setting FROM pg_settings
            WHERE name IN ('archive_timeout', 'max_slot_wal_keep_size', 'wal_segment_size') ORDER BY name;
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
        if (state.primary().isPresent() && !node.capture().isEmpty()) {
            List<Long> set = sql.atPrimary(state, WAL_SETTINGS).stream()
                    .map(Long::valueOf)
                    .toList();
            Wal.shortAbsence(node.diskMb(), set.get(2) >> 20, set.get(1), set.get(0))
                    .ifPresent(all::add);
        }
        if (state.isStrict() && state.synchronous().isEmpty()) {
            all.add("no replica is synchronous, so commits wait");
        }
        state.members().values().stream()
                .filter(ClusterState.Member::needsRestart)
                .forEach(one -> all.add(one.name() + " needs a restart for changed parameters"));
        if (state.members().values().stream().anyMatch(ClusterState.Member::raisesShortLease)) {
            node.shortLease().ifPresent(all::add);
        }
        all.addAll(decisions(state));
        String failure = backups.outcome().failure();
        if (backups.backRest().isOn() && !failure.isEmpty()) {
            all.add("the last backup has failed: " + failure);
        }
        return ServiceReports.Warnings.of(all).json().toString();
    }

    /** The warnings about what waits for a person. */
    private List<String> decisions(ClusterState state) {
        String start = "slipway service " + node.service() + " plan start ";
        List<String> all = new ArrayList<>();
        int present = state.history().version();
        sql.programs()
                .chosenVersion()
                .filter(chosen -> chosen > present)
                .ifPresent(chosen -> all.add("node.programs has PostgreSQL " + chosen + ", but the data needs and runs "
                        + present + "; run '" + start + "upgrade -p version=" + chosen + "'"));
        Map<String, String> keys = backups.etcd().all();
        state.members().keySet().stream()
                .filter(name -> RestoredCopy.isUnused(keys, name))
                .findFirst()
                .ifPresent(name -> all.add("the restored volume of " + name
                        + " is not used, because other nodes had live data. Go back to it with '" + start
                        + "restore -p copy=true -p pod=" + name + "', or run '" + start + "discard-copies'"));
        return all;
    }
}
