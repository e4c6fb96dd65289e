package io.slipway.universe.cassandra;

import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import io.slipway.universe.cassandra.backup.Database;
import io.slipway.universe.cassandra.backup.Definition;
import io.slipway.universe.cassandra.backup.DroppedColumn;
import io.slipway.universe.cassandra.backup.Member;
import io.slipway.universe.cassandra.beans.CassandraException;
import io.slipway.universe.cassandra.beans.Cql;
import io.slipway.universe.cassandra.beans.StorageService;
import io.slipway.universe.cassandra.beans.Table;
import io.slipway.universe.cassandra.beans.Tables;
import io.slipway.universe.cassandra.maintenance.Maintenance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The Cassandra in this JVM, for backups. */
record LocalDatabase(StorageService storage, Tables tables, Maintenance maintenance, Clock clock) implements Database {
    private static final Duration SCHEMA_TIMEOUT = Duration.ofMinutes(2);
    private static final long SCHEMA_POLL_MS = 200;

    /** Cassandra writes them into snapshots; backups have their own. */
    private static final Set<String> DESCRIPTIONS = Set.of("manifest.json", "schema.cql");

    @Override
    public String version() {
        return storage.version();
    }

    @Override
    public String hostId() {
        return storage.hostId();
    }

    @Override
    public List<Member> members() {
        Map<String, List<String>> tokens = storage.tokens();
        return storage.members().entrySet().stream()
                .map(member -> new Member(
                        member.getValue(),
                        storage.datacenter(member.getKey()),
                        storage.rack(member.getKey()),
                        tokens.getOrDefault(member.getKey(), List.of())))
                .toList();
    }

    @Override
    public List<String> keyspaces() {
        return tables.clientKeyspaces();
    }

    @Override
    public List<Definition> schema(String keyspace) {
        return Cql.run("DESCRIBE KEYSPACE " + Cql.quoted(keyspace), "type", "name", "create_statement").stream()
                .map(row -> new Definition(
                        keyspace,
                        row.getOrDefault("type", ""),
                        row.getOrDefault("name", ""),
                        row.getOrDefault("create_statement", "")))
                .toList();
    }

    @Override
    public List<DroppedColumn> droppedColumns(String keyspace) {
        String select = "SELECT table_name, column_name, type, kind";
        String where = " WHERE keyspace_name = '" + keyspace.replace("'", "''") + "'";
        Map<List<String>, String> present = new HashMap<>();
        Cql.run(select + " FROM system_schema.columns" + where, "table_name", "column_name", "type", "kind")
                .forEach(row -> present.put(column(row), type(row)));
        String dropped = select + ", toJson(toUnixTimestamp(dropped_time)) AS ms FROM system_schema.dropped_columns";
        return Cql.run(dropped + where, "table_name", "column_name", "type", "kind", "ms").stream()
                .map(row -> new DroppedColumn(
                        keyspace,
                        column(row).get(0),
                        column(row).get(1),
                        present.getOrDefault(column(row), type(row)),
                        Long.parseLong(row.getOrDefault("ms", "")),
                        present.containsKey(column(row))))
                .toList();
    }

    private static List<String> column(Map<String, String> row) {
        return List.of(row.getOrDefault("table_name", ""), row.getOrDefault("column_name", ""));
    }

    private static String type(Map<String, String> row) {
        return row.get("type") + ("static".equals(row.get("kind")) ? " static" : "");
    }

    @Override
    public void create(Definition definition) {
        List<Map<String, String>> unused =
                Cql.run((AutoRepair.isOn() ? definition : definition.withoutAutoRepair()).cql());
    }

    @Override
    public void awaitSchema() throws InterruptedException {
        if (!Retry.every(Duration.ofMillis(SCHEMA_POLL_MS))
                .within(clock, SCHEMA_TIMEOUT)
                .await(() -> storage.schemaVersions() <= 1)) {
            throw new CassandraException(
                    "after " + SCHEMA_TIMEOUT.toSeconds() + " s the nodes still have " + storage.schemaVersions()
                            + " versions of the schema: check that all nodes serve, and try again",
                    null);
        }
    }

    @Override
    public boolean isEmpty(String keyspace, String table) {
        return Cql.run("SELECT * FROM " + Cql.quoted(keyspace) + "." + Cql.quoted(table) + " LIMIT 1")
                .isEmpty();
    }

    @Override
    public List<String> clients(String applicationName) {
        String select = "SELECT CAST(address AS text) AS ip, toJson(client_options) AS sent FROM system_views.clients";
        return Cql.run(select, "ip", "sent").stream()
                .filter(row -> row.getOrDefault("sent", "").contains('"' + applicationName + '"'))
                .map(row -> row.getOrDefault("ip", ""))
                .distinct()
                .toList();
    }

    @Override
    public List<LocalFile> snapshot(String name, List<String> keyspaces) {
        maintenance.takeSnapshot(name, Map.of(), keyspaces);
        List<LocalFile> all = new ArrayList<>();
        for (Table table : tables.of(keyspaces)) {
            for (String folder : storage.beans().texts(Tables.bean(table), "DataPaths")) {
                Path snapshot = Path.of(folder, "snapshots", name);
                if (Files.exists(snapshot)) {
                    try (Stream<Path> files = Files.list(snapshot)) {
                        files.filter(Files::isRegularFile)
                                .filter(file -> !DESCRIPTIONS.contains(
                                        file.getFileName().toString()))
                                .forEach(file -> all.add(new LocalFile(table.keyspace(), table.name(), file)));
                    } catch (IOException e) {
                        throw new CassandraException("cannot read the snapshot " + snapshot + ": " + e, e);
                    }
                }
            }
        }
        return all;
    }

    @Override
    public void clearSnapshot(String name) {
        maintenance.clearSnapshot(name);
    }

    @Override
    public void load(String keyspace, String table, Path folder) {
        boolean resetLevel = true;
        boolean clearRepaired = true;
        boolean verifyFiles = true;
        boolean verifyTokens = true;
        boolean invalidateCaches = true;
        boolean verifyAllRows = false;
        boolean copy = false;
        Object failed = storage.beans()
                .call(
                        Tables.bean(new Table(keyspace, table)),
                        "importNewSSTables",
                        Set.of(folder.toString()),
                        resetLevel,
                        clearRepaired,
                        verifyFiles,
                        verifyTokens,
                        invalidateCaches,
                        verifyAllRows,
                        copy);
        if (failed instanceof List<?> list && !list.isEmpty()) {
            throw new CassandraException(
                    "Cassandra cannot load files of " + keyspace + "." + table + "; the log of this node says why."
                            + " If it names an unknown column, add that to the table, drop it, and repeat this step",
                    null);
        }
    }

    @Override
    public void stream(String keyspace, String table, Path folder) {
        if (!tables.of(List.of(keyspace)).contains(new Table(keyspace, table))) {
            // Cassandra would skip the files without an error.
            throw new CassandraException(
                    "there is no table " + keyspace + "." + table
                            + ": it was dropped since the restoration was prepared;" + " start the plan again",
                    null);
        }
        Object unused = storage.beans().call(StorageService.NAME, "bulkLoad", folder.toString());
    }
}
