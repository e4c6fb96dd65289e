package io.slipway.universe.cassandra.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A node of a cluster in memory. A data file has one row a line. */
final class FakeDatabase implements Database {
    /** What all nodes share. */
    static final class Cluster {
        final List<Member> members = new ArrayList<>();
        final List<Definition> schema = new ArrayList<>();
        final List<DroppedColumn> dropped = new ArrayList<>();
        /** What a client has dropped at another node; this one has it until the nodes agree. */
        final List<Definition> dropping = new ArrayList<>();

        boolean agreed = true;
        String version = "5.0.9";
        /** Rows that were sent to their owners, by table. */
        final Map<String, Set<String>> streamed = new TreeMap<>();
    }

    final Cluster cluster;
    final Member self;
    final Path folder;
    /** Rows of this node, by table. */
    final Map<String, Set<String>> rows = new TreeMap<>();

    final Map<String, List<String>> clients = new TreeMap<>();

    final List<String> snapshots = new ArrayList<>();
    int generation = 1;

    FakeDatabase(Cluster cluster, Member self, Path folder) {
        this.cluster = cluster;
        this.self = self;
        this.folder = folder;
        cluster.members.add(self);
    }

    void insert(String table, String... added) {
        rows.computeIfAbsent(table, key -> new TreeSet<>()).addAll(List.of(added));
        try {
            Path files = Files.createDirectories(folder.resolve(table.replace('.', '/')));
            for (String part : List.of("Data.db", "TOC.txt")) {
                Path file = Files.writeString(
                        files.resolve("da-" + generation + "-bti-" + part),
                        part.equals("Data.db") ? String.join("\n", added) : "toc " + generation);
                Files.setLastModifiedTime(file, FileTime.fromMillis(generation * 1000L));
            }
            generation++;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String version() {
        return cluster.version;
    }

    @Override
    public String hostId() {
        return self.hostId();
    }

    @Override
    public List<Member> members() {
        return List.copyOf(cluster.members);
    }

    @Override
    public List<String> keyspaces() {
        return cluster.schema.stream().map(Definition::keyspace).distinct().toList();
    }

    @Override
    public List<Definition> schema(String keyspace) {
        return cluster.schema.stream()
                .filter(each -> each.keyspace().equals(keyspace))
                .toList();
    }

    @Override
    public List<DroppedColumn> droppedColumns(String keyspace) {
        return cluster.dropped.stream()
                .filter(each -> each.keyspace().equals(keyspace))
                .toList();
    }

    @Override
    public void create(Definition definition) {
        cluster.schema.add(definition);
        cluster.agreed = false;
    }

    @Override
    public void awaitSchema() {
        cluster.schema.removeAll(cluster.dropping);
        cluster.dropping.clear();
        cluster.agreed = true;
    }

    @Override
    public boolean isEmpty(String keyspace, String table) {
        return !rows.containsKey(keyspace + "." + table) && !cluster.streamed.containsKey(keyspace + "." + table);
    }

    @Override
    public List<LocalFile> snapshot(String name, List<String> keyspaces) {
        snapshots.add(name);
        List<LocalFile> all = new ArrayList<>();
        for (String table : rows.keySet()) {
            String keyspace = table.substring(0, table.indexOf('.'));
            try (Stream<Path> files = Files.list(folder.resolve(table.replace('.', '/')))) {
                files.sorted()
                        .filter(file -> keyspaces.contains(keyspace))
                        .forEach(
                                file -> all.add(new LocalFile(keyspace, table.substring(keyspace.length() + 1), file)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return all;
    }

    @Override
    public void clearSnapshot(String name) {
        snapshots.remove(name);
    }

    @Override
    public void load(String keyspace, String table, Path from) {
        rows.computeIfAbsent(keyspace + "." + table, key -> new TreeSet<>()).addAll(read(from));
    }

    @Override
    public void stream(String keyspace, String table, Path from) {
        assertThat(cluster.agreed)
                .as("other nodes refuse tables that they do not know")
                .isTrue();
        cluster.streamed
                .computeIfAbsent(keyspace + "." + table, key -> new TreeSet<>())
                .addAll(read(from));
    }

    private static Set<String> read(Path from) {
        Set<String> found = new TreeSet<>();
        try (Stream<Path> files = Files.list(from)) {
            for (Path file :
                    files.filter(f -> f.toString().endsWith("-Data.db")).toList()) {
                found.addAll(Files.readAllLines(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    @Override
    public List<String> clients(String applicationName) {
        return clients.getOrDefault(applicationName, List.of());
    }
}
