package io.slipway.universe.cassandra.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupTest {
    private static final Definition KEYSPACE = new Definition(
            "shop",
            "keyspace",
            "shop",
            "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': '2'}");
    private static final Definition ORDERS =
            new Definition("shop", "table", "orders", "CREATE TABLE shop.orders (id int PRIMARY KEY)");

    @TempDir
    Path folder;

    private final FakeDatabase.Cluster old = new FakeDatabase.Cluster();
    private final List<FakeDatabase> nodes = new ArrayList<>();
    private Path location;
    private long free = 1 << 20;

    @BeforeEach
    void fill() throws IOException {
        location = Files.createDirectories(folder.resolve("store"));
        old.schema.addAll(List.of(KEYSPACE, ORDERS));
        nodes.addAll(cluster(old, "old", 3));
        // Two copies of each row, on different nodes.
        nodes.get(0).insert("shop.orders", "1", "3");
        nodes.get(1).insert("shop.orders", "1", "2");
        nodes.get(2).insert("shop.orders", "2", "3");
    }

    private List<FakeDatabase> cluster(FakeDatabase.Cluster cluster, String name, int size) {
        List<FakeDatabase> made = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            Member member = new Member(name + i, "dc1", "rack" + i, List.of(name + i));
            made.add(new FakeDatabase(cluster, member, folder.resolve(name + i)));
        }
        return made;
    }

    private String backup(FakeDatabase node, String name) throws InterruptedException {
        return new Backup(node, () -> new FolderStore(location), "cassandra", Clock.system())
                .run(Map.of("name", name), (done, total, unit) -> {});
    }

    private String prepare(FakeDatabase node, String service, Map<String, String> parameters)
            throws InterruptedException {
        Map<String, Long> space = new TreeMap<>();
        node.members().forEach(member -> space.put(member.hostId(), free));
        return new PrepareRestore(node, () -> new FolderStore(location), service, () -> space).run(parameters);
    }

    private String restore(FakeDatabase node, String service, Map<String, String> parameters)
            throws InterruptedException {
        return new Restore(node, () -> new FolderStore(location), service, folder.resolve("staging"))
                .run(parameters, (done, total, unit) -> {});
    }

    private long storedFiles() throws IOException {
        try (Stream<Path> files = Files.walk(location.resolve("cassandra/files"))) {
            return files.filter(Files::isRegularFile).count();
        }
    }

    @Test
    void copiesOnlyNewFiles() throws Exception {
        assertThat(backup(nodes.get(0), "monday")).isEqualTo("backed up 8 bytes, of which 8 bytes were new");
        assertThat(backup(nodes.get(0), "tuesday")).isEqualTo("backed up 8 bytes, of which 0 bytes were new");
        nodes.get(0).insert("shop.orders", "4");
        assertThat(backup(nodes.get(0), "wednesday")).isEqualTo("backed up 14 bytes, of which 6 bytes were new");
        assertThat(nodes.get(0).snapshots).isEmpty();

        assertThat(storedFiles()).isEqualTo(4);
        Archive archive = new Archive(new FolderStore(location), "cassandra");
        assertThat(archive.delete("wednesday", "old0", List.of("old0")))
                .as("others need the rest")
                .isEqualTo(6);
        assertThat(archive.delete("monday", "old0", List.of("old0"))).isZero();
        assertThat(archive.delete("tuesday", "old0", List.of("old0"))).isEqualTo(8);
        assertThat(storedFiles()).isZero();
    }

    @Test
    void theFirstBackupWithAKeyUsesNoFileOfThoseWithout() throws Exception {
        backup(nodes.get(0), "monday");
        EncryptedStore.Keys keys = new EncryptedStore.Keys("/cassandra", "secret", "");
        Backup encrypted = new Backup(
                nodes.get(0),
                () -> new EncryptedStore(new FolderStore(location), keys, folder.resolve("scratch")),
                "cassandra",
                Clock.system());

        assertThat(encrypted.run(Map.of("name", "tuesday"), (done, total, unit) -> {}))
                .endsWith("8 bytes were new");
        assertThat(encrypted.run(Map.of("name", "wednesday"), (done, total, unit) -> {}))
                .endsWith("0 bytes were new");
    }

    @Test
    void aRepeatedBackupLeavesOnlyFilesThatABackupNeeds() throws Exception {
        FakeDatabase node = nodes.get(0);
        backup(node, "kept");
        node.insert("shop.orders", "4");
        backup(node, "daily");
        Path ofAKilledNode = Files.writeString(location.resolve("cassandra/files/old0/1b3c.unfinished"), "half");

        node.rows.clear();
        backup(node, "daily");

        assertThat(ofAKilledNode).doesNotExist();
        assertThat(storedFiles()).isEqualTo(2);
        assertThat(new Archive(new FolderStore(location), "cassandra").delete("kept", "old0", List.of("old0")))
                .isEqualTo(8);
    }

    @Test
    void aBackupThatWasRepeatedOnSomeNodesOnlyIsRestoredOnRequest() throws Exception {
        for (FakeDatabase node : nodes) {
            backup(node, "monday");
        }
        Path failed = location.resolve("cassandra/backups/monday/old2.json");
        String takenAt = Manifest.parse(Files.readAllBytes(failed)).takenAt();
        Files.writeString(failed, Files.readString(failed).replace(takenAt, "2020-01-06T03:00:00Z"));
        nodes.forEach(node -> node.rows.clear());

        assertThatThrownBy(() -> prepare(nodes.get(0), "cassandra", Map.of("name", "monday")))
                .hasMessageContaining("backed up at different times, from 2020-01-06T03:00:00Z to ")
                .hasMessageContaining("-p allow_mixed=true");
        Map<String, String> accepted = Map.of("name", "monday", "allow_mixed", "true");
        prepare(nodes.get(0), "cassandra", accepted);
        restore(nodes.get(2), "cassandra", accepted);
        assertThat(nodes.get(2).rows.get("shop.orders")).containsExactly("2", "3");
    }

    /** It would lack the data of the other nodes. */
    @Test
    void refusesToRestoreOnOneNodeOnly() {
        assertThatThrownBy(() -> restore(nodes.get(0), "cassandra", Map.of("name", "monday", "pod", "cassandra-1")))
                .hasMessageContaining("restore has no parameter pod");
    }

    @Test
    void firstNodeDeletesTheFilesOfNodesThatHaveLeft() throws Exception {
        for (FakeDatabase node : nodes) {
            backup(node, "monday");
        }
        Archive archive = new Archive(new FolderStore(location), "cassandra");
        List<String> members = List.of("old1", "old2");
        assertThat(archive.delete("monday", "old2", members)).isEqualTo(8);
        assertThat(storedFiles()).isEqualTo(4);
        assertThat(archive.delete("monday", "old1", members)).as("and of old0").isEqualTo(16);
        assertThat(storedFiles()).isZero();
        assertThat(archive.names()).isEmpty();
    }

    @Test
    void halfABackupIsNotRestored() throws Exception {
        backup(nodes.get(0), "monday");
        backup(nodes.get(1), "monday");
        FakeDatabase fresh = cluster(new FakeDatabase.Cluster(), "new", 1).get(0);
        Map<String, String> parameters = Map.of("name", "monday", "service", "/cassandra");
        assertThatThrownBy(() -> prepare(fresh, "other", parameters))
                .hasMessageContaining("the backup 'monday' is incomplete, it lacks the nodes old2 (rack rack2)");
        assertThatThrownBy(() -> prepare(fresh, "other", Map.of("name", "sunday", "service", "cassandra")))
                .hasMessageContaining("there is no backup 'sunday' of cassandra, only [monday]");
        assertThat(fresh.cluster.schema).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5})
    void restoresAllRowsIntoAnyNumberOfNodes(int size) throws Exception {
        for (FakeDatabase node : nodes) {
            backup(node, "monday");
        }
        FakeDatabase.Cluster other = new FakeDatabase.Cluster();
        List<FakeDatabase> fresh = cluster(other, "new", size);
        Map<String, String> parameters = Map.of("name", "monday", "service", "cassandra");
        assertThatThrownBy(() -> restore(fresh.get(0), "other", parameters)).hasMessageContaining("is not prepared");
        assertThat(prepare(fresh.get(0), "other", parameters))
                .startsWith("ready to restore [shop] from 3 nodes into " + size)
                .matches(text -> text.contains("more copies than there are nodes") == (size < 2));
        assertThat(other.schema).containsExactly(KEYSPACE, ORDERS);
        for (FakeDatabase node : fresh) {
            restore(node, "other", parameters);
        }
        assertThat(other.streamed).containsOnlyKeys("shop.orders");
        assertThat(other.streamed.get("shop.orders")).containsExactly("1", "2", "3");
        assertThat(folder.resolve("staging")).doesNotExist();

        cluster(other, "late", 1);
        assertThatThrownBy(() -> restore(fresh.get(0), "other", parameters))
                .hasMessageContaining("the nodes of this cluster have changed");
    }

    @Test
    void refusesWhileAClientForbidsRestoringOneOfItsTables() throws Exception {
        for (FakeDatabase node : nodes) {
            backup(node, "monday");
            node.rows.clear();
        }
        FakeDatabase node = nodes.get(0);
        node.clients.put("no-restore:shop.other", List.of("10.0.0.6"));
        assertThat(prepare(node, "cassandra", Map.of("name", "monday"))).startsWith("ready");

        node.clients.put("no-restore:shop.orders", List.of("10.0.0.7"));
        assertThatThrownBy(() -> prepare(node, "cassandra", Map.of("name", "monday")))
                .hasMessageContaining("programs at 10.0.0.7 use table shop.orders");
    }

    @Test
    void aKeyspaceThatWasJustDroppedAtAnotherNodeIsCreatedAgain() throws Exception {
        for (FakeDatabase node : nodes) {
            backup(node, "monday");
        }
        List<Definition> schema = List.copyOf(old.schema);
        old.dropping.addAll(schema);

        assertThat(prepare(nodes.get(0), "cassandra", Map.of("name", "monday"))).startsWith("ready");
        assertThat(old.schema).containsExactlyElementsOf(schema);
    }

    @Test
    void sameNodesTakeTheirOwnFiles() throws Exception {
        for (FakeDatabase node : nodes) {
            backup(node, "monday");
        }
        assertThatThrownBy(() -> prepare(nodes.get(0), "cassandra", Map.of("name", "monday")))
                .hasMessageContaining("table shop.orders has rows")
                .hasMessageContaining("truncate or drop it first");
        nodes.forEach(node -> node.rows.clear());
        prepare(nodes.get(0), "cassandra", Map.of("name", "monday"));
        for (FakeDatabase node : nodes) {
            restore(node, "cassandra", Map.of("name", "monday"));
        }
        assertThat(old.streamed).isEmpty();
        assertThat(nodes.get(0).rows.get("shop.orders")).containsExactly("1", "3");
        assertThat(nodes.get(2).rows.get("shop.orders")).containsExactly("2", "3");
    }

    @Test
    void refusesBeforeAnythingChanges() throws Exception {
        for (FakeDatabase node : nodes) {
            backup(node, "monday");
        }
        Map<String, String> parameters = Map.of("name", "monday", "service", "cassandra");
        FakeDatabase.Cluster other = new FakeDatabase.Cluster();
        FakeDatabase node = new FakeDatabase(other, new Member("n", "dc9", "r", List.of("5")), folder.resolve("n"));
        free = 10;
        other.version = "4.1.12";
        other.schema.add(new Definition("shop", "table", "orders", "CREATE TABLE shop.orders (id text PRIMARY KEY)"));
        assertThatThrownBy(() -> prepare(node, "other", parameters))
                .hasMessageContaining("keyspace shop is stored in data centre [dc1], and this cluster has [dc9]")
                .hasMessageContaining("table shop.orders exists with another definition: drop it")
                .hasMessageContaining(
                        "its files are of Cassandra 5.0.9, and this service runs 4.1.12: update the service")
                .hasMessageContaining("node n needs 24 bytes of free disk space and has 10 bytes");
        assertThat(other.schema).hasSize(1);
        assertThatThrownBy(() ->
                        prepare(node, "other", Map.of("name", "monday", "service", "cassandra", "keyspace", "shp")))
                .hasMessageContaining("there is no keyspace 'shp', only [shop]");
    }

    @Test
    void noticesDamagedFiles() throws Exception {
        for (FakeDatabase node : nodes) {
            backup(node, "monday");
        }
        FakeDatabase fresh = cluster(new FakeDatabase.Cluster(), "new", 1).get(0);
        Map<String, String> parameters = Map.of("name", "monday", "service", "cassandra");
        prepare(fresh, "other", parameters);
        try (Stream<Path> files = Files.list(location.resolve("cassandra/files/old1"))) {
            for (Path file : files.toList()) {
                Files.writeString(file, "xyz");
            }
        }
        assertThatThrownBy(() -> restore(fresh, "other", parameters)).hasMessageContaining("in the store is damaged");
        assertThat(folder.resolve("staging")).doesNotExist();
    }

    @Test
    void missingFolderIsAnError() {
        assertThatThrownBy(() -> new FolderStore(folder.resolve("unmounted")))
                .hasMessageContaining("does not exist on this machine: create or mount it on all agents");
    }

    @Test
    void aSchemaThatChangesBetweenTheNodesOfABackupIsRestoredInItsLastForm() throws Exception {
        Definition carts = new Definition("shop", "table", "carts", "CREATE TABLE shop.carts (id int PRIMARY KEY)");
        old.schema.add(carts);
        nodes.get(0).insert("shop.carts", "9");
        backup(nodes.get(0), "b");
        old.schema.remove(carts);
        old.dropped.add(new DroppedColumn("shop", "orders", "note", "text", 7, false));
        backup(nodes.get(1), "b");
        backup(nodes.get(2), "b");
        FakeDatabase fresh = cluster(new FakeDatabase.Cluster(), "new", 1).get(0);

        prepare(fresh, "cassandra", Map.of("name", "b"));
        restore(fresh, "cassandra", Map.of("name", "b"));

        assertThat(fresh.cluster.schema)
                .extracting(Definition::cql)
                .containsExactly(
                        KEYSPACE.cql(),
                        ORDERS.cql(),
                        "ALTER TABLE \"shop\".\"orders\" ADD \"note\" text",
                        "ALTER TABLE \"shop\".\"orders\" DROP \"note\" USING TIMESTAMP 7000");
        assertThat(fresh.cluster.streamed).containsOnlyKeys("shop.orders");
    }

    @Test
    void readsAManifestWithoutDroppedColumns() {
        Manifest manifest = Manifest.parse("""
            {"version":1,"name":"b","takenAt":"2026-01-31T02:00:00Z","cassandra":"5.0.9","hostId":"a","members":[],
             "schema":[{"keyspace":"shop","kind":"table","name":"orders",
             "cql":"CREATE TABLE shop.orders (id int PRIMARY KEY)"}],"files":[]}""".getBytes(StandardCharsets.UTF_8));

        assertThat(manifest.schema()).containsExactly(ORDERS);
        assertThat(manifest.dropped()).isEmpty();
    }
}
