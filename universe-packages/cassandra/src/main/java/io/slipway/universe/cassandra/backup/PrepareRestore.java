package io.slipway.universe.cassandra.backup;

import io.slipway.universe.cassandra.maintenance.Parameters;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks whether a backup can be restored into this cluster, creates its schema, and divides its files among the nodes.
 * Runs on one node. Changes nothing if there is an obstacle.
 *
 * @param stores opens the store
 * @param service this service's name in the store
 * @param space free bytes of all nodes, by host id; throws if one does not answer
 */
record PrepareRestore(Database database, Supplier<BackupStore> stores, String service, Space space) {
    private static final String ALLOW_MIXED = "allow_mixed";

    /** With a table, the application name of clients that would damage it while only a part is restored. */
    private static final String NO_RESTORE = "no-restore:";

    /** Nodes take their snapshots at once; this leaves time for one that has to restart. */
    private static final Duration SAME_RUN = Duration.ofMinutes(30);

    /** Free space of nodes. */
    @FunctionalInterface
    interface Space {
        /** Bytes by host id. */
        Map<String, Long> free() throws InterruptedException;
    }

    /** The parameters of the plan {@code restore}. */
    static Parameters parameters(Map<String, String> values) {
        return new Parameters("restore", values, "name", "service", "keyspace", ALLOW_MIXED);
    }

    /** The archive that a restoration reads: of the service in the parameter, or of this one. */
    static Archive source(BackupStore store, Parameters parameters, String service) {
        return new Archive(
                store, parameters.find("service").map(Archive::nameOf).orElse(service));
    }

    String run(Map<String, String> values) throws InterruptedException {
        Parameters parameters = parameters(values);
        String name = parameters.name("name");
        try (BackupStore store = stores.get()) {
            Archive archive = source(store, parameters, service);
            List<Manifest> manifests = archive.complete(name);
            Manifest newest = Manifest.newest(manifests);
            List<Definition> schema = newest.schema();
            List<String> keyspaces = parameters.keyspaces(
                    schema.stream().map(Definition::keyspace).distinct().toList());
            List<Definition> wanted = schema.stream()
                    .filter(each -> keyspaces.contains(each.keyspace()))
                    .toList();
            // A node that has just restarted may not know yet what was dropped or created at another.
            database.awaitSchema();
            List<Definition> existing = database.keyspaces().stream()
                    .filter(keyspaces::contains)
                    .flatMap(keyspace -> database.schema(keyspace).stream())
                    .toList();
            List<Member> members = database.members();
            Division division = Division.of(
                    manifests.stream().map(Manifest::member).toList(),
                    members,
                    keyspaces,
                    hasReplicationOf(wanted, existing));
            List<String> obstacles = new ArrayList<>(clientObstacles(manifests, keyspaces));
            obstacles.addAll(schemaObstacles(wanted, existing, members));
            obstacles.addAll(spaceObstacles(manifests, division, wanted));
            obstacles.addAll(columnObstacles(newest, existing));
            manifests.stream()
                    .filter(manifest -> !manifest.isReadableBy(database.version()))
                    .findFirst()
                    .ifPresent(manifest -> obstacles.add("its files are of Cassandra " + manifest.cassandra()
                            + ", and this service runs " + database.version() + ": update the service first"));
            if (!parameters.find(ALLOW_MIXED).equals(Optional.of("true"))) {
                mixedTimes(manifests).ifPresent(obstacles::add);
            }
            if (!obstacles.isEmpty()) {
                throw new IllegalStateException("cannot restore '" + name + "': " + String.join("; ", obstacles));
            }
            create(wanted, existing, newest);
            database.awaitSchema();
            store.put(
                    archive.restoreKey(name, service),
                    division.json().toString().getBytes(StandardCharsets.UTF_8));
            return "ready to restore " + keyspaces + " from " + manifests.size() + " nodes into " + members.size()
                    + advice(wanted, members.size());
        }
    }

    /** Columns are dropped before indexes and views depend on their table. */
    private void create(List<Definition> wanted, List<Definition> existing, Manifest backup) {
        for (Definition each : wanted) {
            if (find(existing, each).isEmpty()) {
                database.create(each);
            }
            unknownDrops(backup, each).forEach(column -> column.statements().forEach(database::create));
        }
    }

    private List<DroppedColumn> unknownDrops(Manifest backup, Definition table) {
        return backup.dropped().stream()
                .filter(column -> column.isOf(table))
                .filter(column -> database.droppedColumns(table.keyspace()).stream()
                        .noneMatch(known -> known.equals(column)
                                || (known.isOf(table) && known.name().equals(column.name()) && !known.addedAgain())))
                .toList();
    }

    /** Drivers connect to all nodes, so one knows them. */
    private List<String> clientObstacles(List<Manifest> manifests, List<String> keyspaces) {
        List<String> obstacles = new ArrayList<>();
        manifests.stream()
                .flatMap(manifest -> manifest.files().stream())
                .filter(file -> keyspaces.contains(file.keyspace()))
                .map(file -> file.keyspace() + "." + file.table())
                .distinct()
                .forEach(table -> {
                    List<String> clients = database.clients(NO_RESTORE + table);
                    if (!clients.isEmpty()) {
                        obstacles.add("programs at " + String.join(", ", clients) + " use table " + table
                                + " and would damage it meanwhile: stop them first, a pipeline with"
                                + " 'slipway group scale NAME 0'");
                    }
                });
        return obstacles;
    }

    /** A column that was dropped and added again since the backup would stay empty. */
    private List<String> columnObstacles(Manifest backup, List<Definition> existing) {
        long takenMs = Instant.parse(backup.takenAt()).toEpochMilli();
        return existing.stream()
                .filter(PrepareRestore::isKeyspace)
                .flatMap(keyspace -> database.droppedColumns(keyspace.keyspace()).stream())
                .filter(column -> column.addedAgain() && column.droppedMs() > takenMs)
                .filter(column -> !backup.dropped().contains(column)
                        && backup.schema().stream().anyMatch(column::isOf))
                .map(column -> "column " + column.name() + " of table " + column.keyspace() + "." + column.table()
                        + " was dropped after the backup, which hides its earlier values: drop the table, and it will"
                        + " be created again")
                .toList();
    }

    /** A node on which a backup has failed still has its part of the earlier backup of that name. */
    private static Optional<String> mixedTimes(List<Manifest> manifests) {
        List<Instant> times = manifests.stream()
                .map(manifest -> Instant.parse(manifest.takenAt()).truncatedTo(ChronoUnit.SECONDS))
                .sorted()
                .toList();
        Instant first = times.get(0);
        Instant last = times.get(times.size() - 1);
        return first.plus(SAME_RUN).isBefore(last)
                ? Optional.of("its nodes were backed up at different times, from " + first + " to " + last
                        + ", so changes in between may be missing: restore another backup, or accept that with -p "
                        + ALLOW_MIXED + "=true")
                : Optional.empty();
    }

    private static Optional<Definition> find(List<Definition> existing, Definition wanted) {
        return existing.stream()
                .filter(each -> each.keyspace().equals(wanted.keyspace())
                        && each.kind().equals(wanted.kind())
                        && each.name().equals(wanted.name()))
                .findFirst();
    }

    private static boolean isKeyspace(Definition definition) {
        return definition.kind().equals("keyspace");
    }

    private static boolean hasReplicationOf(List<Definition> wanted, List<Definition> existing) {
        return wanted.stream()
                .filter(PrepareRestore::isKeyspace)
                .allMatch(keyspace -> find(existing, keyspace)
                        .map(other -> Replication.of(other.cql()).equals(Replication.of(keyspace.cql())))
                        .orElse(true));
    }

    private List<String> schemaObstacles(List<Definition> wanted, List<Definition> existing, List<Member> members) {
        List<String> datacenters =
                members.stream().map(Member::datacenter).distinct().toList();
        List<String> obstacles = new ArrayList<>();
        for (Definition each : wanted) {
            String name = each.kind() + " " + each.keyspace() + (isKeyspace(each) ? "" : "." + each.name());
            Optional<Definition> other = find(existing, each);
            if (isKeyspace(each)) {
                List<String> unknown = Replication.of(each.cql()).copies().keySet().stream()
                        .filter(datacenter -> !datacenter.isEmpty() && !datacenters.contains(datacenter))
                        .toList();
                if (other.isEmpty() && !unknown.isEmpty()) {
                    obstacles.add(name + " is stored in data centre " + unknown + ", and this cluster has "
                            + datacenters + ": create the keyspace yourself first");
                }
            } else if (other.isPresent() && !other.get().withoutAutoRepair().equals(each.withoutAutoRepair())) {
                obstacles.add(name + " exists with another definition: drop it, and it will be created again");
            } else if (other.isPresent()
                    && each.kind().equals("table")
                    && !database.isEmpty(each.keyspace(), each.name())) {
                obstacles.add(name + " has rows, and rows that were changed or deleted after the backup would stay so:"
                        + " truncate or drop it first");
            }
        }
        return obstacles;
    }

    private List<String> spaceObstacles(List<Manifest> manifests, Division division, List<Definition> schema)
            throws InterruptedException {
        Map<String, Long> free = space.free();
        int nodes = division.sources().size();
        long shared = 0;
        for (Definition keyspace :
                schema.stream().filter(PrepareRestore::isKeyspace).toList()) {
            long bytes = manifests.stream()
                    .mapToLong(manifest -> manifest.bytesOf(List.of(keyspace.keyspace())))
                    .sum();
            // Each file is sent to all replicas of its rows; compactions later merge the copies.
            shared += bytes
                    * Math.min(nodes, Math.max(1, Replication.of(keyspace.cql()).total()))
                    / nodes;
        }
        List<String> obstacles = new ArrayList<>();
        for (Map.Entry<String, List<String>> node : division.sources().entrySet()) {
            long needed = division.sameRing()
                    ? manifests.stream()
                            .filter(manifest -> node.getValue().contains(manifest.hostId()))
                            .mapToLong(manifest -> manifest.bytesOf(division.keyspaces()))
                            .sum()
                    : shared;
            long there = free.getOrDefault(node.getKey(), 0L);
            if (needed > there) {
                obstacles.add("node " + node.getKey() + " needs " + Archive.size(needed)
                        + " of free disk space and has " + Archive.size(there) + ": free some, or add nodes");
            }
        }
        return obstacles;
    }

    private static String advice(List<Definition> schema, int nodes) {
        String tooMany = schema.stream()
                .filter(PrepareRestore::isKeyspace)
                .filter(keyspace -> Replication.of(keyspace.cql()).total() > nodes)
                .map(Definition::keyspace)
                .collect(Collectors.joining(", "));
        return tooMany.isEmpty()
                ? ""
                : "; " + tooMany
                        + " wants more copies than there are nodes: add nodes, or reduce them with ALTER KEYSPACE";
    }
}
