package io.slipway.universe.cassandra.maintenance;

import io.slipway.universe.cassandra.beans.CassandraException;
import io.slipway.universe.cassandra.beans.StorageService;
import io.slipway.universe.cassandra.beans.Table;
import io.slipway.universe.cassandra.beans.Tables;
import io.slipway.universe.discovery.operation.NodeOperation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The operations for maintenance. All may be repeated: work that is complete takes no time the second time, and a
 * snapshot replaces the one of the same name.
 *
 * @param free free space beside the data, in bytes
 */
public record Maintenance(StorageService storage, Tables tables, LongSupplier free) {
    private static final int ONE_JOB = 1;

    /** Names the node that a plan is for. The master has chosen it when an operation starts. */
    private static final String POD = "pod";

    /** The operations by name. */
    public Map<String, NodeOperation> all() {
        return Map.of(
                "cleanup", this::cleanup,
                "repair", this::repair,
                "hand-over", this::handOver,
                "flush", this::flush,
                "compact", this::compact,
                "snapshot", this::snapshot,
                "clear-snapshots", this::clearSnapshots,
                "check-versions", (values, progress) -> checkVersions(values),
                "upgrade-sstables", this::upgradeSstables);
    }

    private String cleanup(Map<String, String> values, NodeOperation.Progress progress) throws InterruptedException {
        List<Table> selected =
                select(new Parameters("cleanup", values, "keyspace", "table", POD), tables.sharedKeyspaces());
        requireSettled("cleanup");
        TableWork work = new TableWork(
                "cleanup",
                "CLEANUP",
                tables,
                table -> (Integer) call("forceKeyspaceCleanup", ONE_JOB, table.keyspace(), names(table)),
                files -> files.isEmpty() ? 0 : Collections.max(files),
                free);
        long before = work.run(selected, progress);
        long after = selected.stream().mapToLong(tables::bytes).sum();
        return "deleted the rows that belong to other nodes: " + Sizes.text(Math.max(0, before - after)) + " of "
                + Sizes.text(before);
    }

    private String repair(Map<String, String> values, NodeOperation.Progress progress) throws InterruptedException {
        List<String> keyspaces = new Parameters("repair", values, "keyspace", POD).keyspaces(tables.sharedKeyspaces());
        requireAllNodes();
        return new Repair(storage.beans(), true).run(keyspaces, progress);
    }

    /** Gives all rows of this node to their other replicas, because its successor copies each from only one of them. */
    private String handOver(Map<String, String> values, NodeOperation.Progress progress) throws InterruptedException {
        // These values are for the repair at the end of the plan. Wrong ones are refused before any data is deleted.
        List<String> unused = new Parameters("replace", values, "keyspace", POD).keyspaces(tables.sharedKeyspaces());
        return repairOwnRanges(progress);
    }

    /** Repairs all ranges of which this node is a replica. */
    public String repairOwnRanges(NodeOperation.Progress progress) throws InterruptedException {
        requireAllNodes();
        return new Repair(storage.beans(), false).run(tables.sharedKeyspaces(), progress);
    }

    private void requireAllNodes() {
        requireSettled("repair");
        if (!storage.unreachable().isEmpty()) {
            throw new CassandraException(
                    "repair needs all nodes, and " + storage.unreachable()
                            + " do not answer: start them, or replace them if their data is lost",
                    null);
        }
    }

    private String flush(Map<String, String> values, NodeOperation.Progress progress) {
        List<String> keyspaces = new Parameters("flush", values, "keyspace", POD).keyspaces(tables.sharedKeyspaces());
        for (String keyspace : keyspaces) {
            Object unused = call("forceKeyspaceFlush", keyspace, new String[0]);
        }
        return "wrote all rows in memory to data files";
    }

    private String compact(Map<String, String> values, NodeOperation.Progress progress) throws InterruptedException {
        List<Table> selected =
                select(new Parameters("compact", values, "keyspace", "table", POD), tables.clientKeyspaces());
        TableWork work = new TableWork(
                "compact",
                "MAJOR_COMPACTION",
                tables,
                table -> {
                    Object unused = call("forceKeyspaceCompaction", false, table.keyspace(), names(table));
                    return 0;
                },
                files -> files.stream().mapToLong(Long::longValue).sum(),
                free);
        return "compacted " + selected.size() + " tables with " + Sizes.text(work.run(selected, progress));
    }

    /** The first step of the plan {@code upgrade}, which gives all steps the same values. */
    private String checkVersions(Map<String, String> values) {
        Parameters unused = new Parameters("upgrade", values, "keyspace", "table", POD);
        requireOneVersion("upgrade");
        return "all nodes run Cassandra " + storage.version();
    }

    private void requireOneVersion(String operation) {
        Map<String, List<String>> versions = storage.versions();
        if (versions.size() > 1) {
            throw new CassandraException(
                    operation + " must wait until all nodes run the same version of Cassandra: " + versions
                            + "; the plan 'update' restarts those that do not",
                    null);
        }
    }

    private String upgradeSstables(Map<String, String> values, NodeOperation.Progress progress)
            throws InterruptedException {
        List<Table> selected =
                select(new Parameters("upgrade-sstables", values, "keyspace", "table", POD), tables.sharedKeyspaces());
        requireOneVersion("upgrade-sstables");
        TableWork work = new TableWork(
                "upgrade-sstables",
                "UPGRADE_SSTABLES",
                tables,
                table -> (Integer) call("upgradeSSTables", table.keyspace(), true, ONE_JOB, names(table)),
                files -> files.isEmpty() ? 0 : Collections.max(files),
                free);
        return "all files have the format of this version: " + Sizes.text(work.run(selected, progress));
    }

    private String snapshot(Map<String, String> values, NodeOperation.Progress progress) {
        Parameters parameters = new Parameters("snapshot", values, "name", "keyspace", "ttl", POD);
        String name = parameters.name("name");
        List<String> keyspaces = parameters.keyspaces(tables.clientKeyspaces());
        Map<String, String> options = new HashMap<>();
        parameters.find("ttl").ifPresent(ttl -> options.put("ttl", ttl));
        takeSnapshot(name, options, keyspaces);
        return "took the snapshot " + name + " of " + keyspaces;
    }

    /** Replaces a snapshot of this name, which an interrupted operation may have left incomplete. */
    public void takeSnapshot(String name, Map<String, String> options, List<String> keyspaces) {
        clearSnapshot(name);
        if (!keyspaces.isEmpty()) { // without any, Cassandra would take all
            Object unused = call("takeSnapshot", name, options, keyspaces.toArray(String[]::new));
        }
    }

    /** Deletes the snapshot if there is one. */
    public void clearSnapshot(String name) {
        Object unused = call("clearSnapshot", new HashMap<String, Object>(), name, new String[0]);
    }

    private String clearSnapshots(Map<String, String> values, NodeOperation.Progress progress) {
        Parameters parameters = new Parameters("clear-snapshots", values, "name", POD);
        long before = (Long) call("trueSnapshotsSize");
        if (parameters.find("name").isPresent()) {
            clearSnapshot(parameters.name("name"));
        } else {
            clearSnapshot("");
        }
        return "freed " + Sizes.text(Math.max(0, before - (Long) call("trueSnapshotsSize")));
    }

    /** The tables in the parameter {@code table}, or all of the keyspaces in {@code keyspace}. */
    private List<Table> select(Parameters parameters, List<String> existing) {
        List<Table> all = tables.of(existing);
        List<String> wanted = parameters.list("table");
        if (wanted.isEmpty()) {
            return tables.of(parameters.keyspaces(existing));
        }
        List<Table> selected = new ArrayList<>();
        for (String name : wanted) {
            selected.add(all.stream()
                    .filter(table -> table.toString().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "there is no table '" + name + "': expected keyspace.table, one of " + all)));
        }
        return selected;
    }

    private void requireSettled(String operation) {
        if (!storage.mode().equals("NORMAL") || !storage.changing().isEmpty()) {
            throw new CassandraException(
                    operation + " must wait until no node joins or leaves: this node is " + storage.mode()
                            + ", and these are changing: " + storage.changing(),
                    null);
        }
    }

    private Object call(String operation, Object... arguments) {
        return storage.beans().call(StorageService.NAME, operation, arguments);
    }

    private static String[] names(Table table) {
        return new String[] {table.name()};
    }
}
