package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.files.FileTree;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The labels for backups of volumes give a copy from which a service comes up by itself. */
@LongTest(guards = "postgresql")
@SystemTest(part = Part.SERVICES)
@Needs(Need.POSTGRESQL)
class PostgresVolumesSystemTest {
    @TempDir
    Path folder;

    private Postgres db;

    @Test
    void oneNodeAndThreeNodesComeBack() {
        try (Slipway cluster = Slipway.up(folder.resolve("home"), "--resources", "cpus:2;mem:2048;disk:40000")) {
            db = Postgres.install(cluster, "db");
            PostgresBackups plans = new PostgresBackups(db);
            db.sql("app", "CREATE TABLE t AS SELECT 1 n");
            save(0, "first");
            db.sql("app", "DELETE FROM t");
            restore(0, "first");
            db.await("the saved row", () -> plans.rows().equals("{1}"));

            db.cli("app", "scale", "db", "3");
            awaitThree();
            save(0, "earlier");
            db.sql("app", "INSERT INTO t VALUES (2)");
            save(1, "later");
            db.sql("app", "DELETE FROM t");
            db.cli("app", "scale", "db", "0", "--wait");
            restore(0, "earlier");
            restore(1, "later");
            restore(2, "earlier");
            db.cli("app", "scale", "db", "3");
            awaitThree();
            assertThat(plans.rows()).isEqualTo("{1,2}");
            assertThat(db.show("warnings")).isEmpty();

            restore(2, "first");
            db.await("the warning", () -> db.show("warnings").toString().contains("-p copy=true -p pod=postgresql-2"));
            assertThat(plans.rows()).isEqualTo("{1,2}");
            plans.run("restore", "copy=true", "pod=postgresql-2");
            db.await(
                    "the first copy",
                    () -> plans.rows().equals("{1}") && db.show("warnings").isEmpty());
            awaitThree();
        }
    }

    @Test
    @Needs({Need.POSTGRESQL, Need.RESTIC})
    void threeNodesReturnFromTheScheduleAfterTheLossOfAllHosts() throws IOException {
        String key = folder.resolve("key").toString();
        String state = folder.resolve("first.backup").toString();
        String node;
        try (Slipway cluster = Slipway.up(folder.resolve("home"), "--resources", "cpus:2;mem:2048;disk:40000")) {
            db = Postgres.install(cluster, "db", "node.count=3");
            db.sql("app", "CREATE TABLE t AS SELECT 1 n");
            assertThat(db.cli(
                            "backup",
                            "schedule",
                            "--to",
                            folder.resolve("store").toString(),
                            "--key-file",
                            key))
                    .contains("3 of 3 backed up");
            db.cli("backup", "fetch", "--output", state);
            node = cluster.json("/mesos/slaves").at("/slaves/0/id").asText();
            db.cli(
                    "restore",
                    state,
                    "--key-file",
                    key,
                    "--home",
                    folder.resolve("second").toString());
        }
        TaskProcesses.endAllBelow(folder);
        FileTree.delete(folder.resolve("home"));

        try (Slipway cluster = Slipway.up(folder.resolve("second"), "--resources", "cpus:2;mem:2048;disk:40000")) {
            db = new Postgres(cluster, "db");
            db.cli("node", "remove", "--force", "--yes", node);
            db.cli("backup", "volume", "restore", "--lost", "--yes");
            awaitThree();
            assertThat(new PostgresBackups(db).rows()).isEqualTo("{1}");
        }
    }

    private void awaitThree() {
        db.await(
                "three healthy nodes",
                () -> db.slipway().json("/v2/apps/db").at("/app/tasksHealthy").asInt() == 3);
        db.awaitDeployment();
    }

    private String label(String name) {
        return db.slipway()
                .json("/v2/apps/db")
                .at("/app/labels/SLIPWAY_BACKUP_" + name)
                .asText();
    }

    private void save(int index, String name) {
        db.inNode(index, label("BEFORE"));
        new TypedCommands(folder, Map.of("SLIPWAY_URL", db.slipway().url()))
                .run("slipway app exec db --instance " + index + " -- tar -czf - -C data " + label("ONLY") + " >"
                        + folder.resolve(name));
        db.inNode(index, label("AFTER"));
        db.inNode(index, "test ! -e data/copy");
    }

    private void restore(int index, String name) {
        db.cli("volume", "import", "/db", folder.resolve(name).toString(), "--instance=" + index, "--yes");
    }
}
