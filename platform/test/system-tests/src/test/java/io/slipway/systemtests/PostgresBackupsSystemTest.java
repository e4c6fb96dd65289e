package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups of one node in a folder. */
@LongTest(guards = "postgresql")
@SystemTest(part = Part.SERVICES)
@Needs(Need.POSTGRESQL)
class PostgresBackupsSystemTest {
    @TempDir
    Path folder;

    @TempDir
    Path location;

    private Postgres db;
    private PostgresBackups backups;

    @Test
    void restoresGoBackAndForthAndLoseNothingWhenTheyFail() throws IOException {
        Commands.run("chmod", "755", location.toString());
        try (Slipway cluster = Slipway.up(folder.resolve("home"), "--resources", "cpus:2;mem:2048;disk:20000")) {
            db = Postgres.install(cluster, "shop/db");
            backups = new PostgresBackups(db);
            db.sql("app", "CREATE TABLE t (n int PRIMARY KEY); INSERT INTO t VALUES (1)");
            assertThat(backups.refused("backup")).contains("--set backup.location=");
            db.update("backup.location=" + location, "postgresql.capture=app");
            String first = backups.awaitHistories(1).get(0);
            assertThat(Commands.run(
                            "sh",
                            "-c",
                            "head -c 8 \"$0\"/shop/db/_encrypted/backup/*/backup.info",
                            location.toString()))
                    .isEqualTo("Salted__");
            String task = cluster.running("shop/db").get(0).path("id").asText();

            db.sql("app", "INSERT INTO t VALUES (2)");
            String time = backups.now();
            db.sql("app", "DELETE FROM t; INSERT INTO t VALUES (3)");
            db.cli("service", "shop/db", "user", "password", "app");
            backups.run("restore", time);
            assertThat(backups.rows()).isEqualTo("{1,2}");
            assertThat(db.sql("app", "SELECT slot_name FROM pg_replication_slots"))
                    .isEqualTo("app_capture");
            String second = backups.awaitHistories(2).get(1);

            backups.run("restore", "history=" + first);
            assertThat(backups.rows()).isEqualTo("{3}");
            String third = backups.awaitHistories(3).get(2);

            copiesIntoANewService();
            damagedBackupsChangeNothing(first, time);
            assertThat(backups.refused("delete-backups", "history=" + third)).contains("earlier histories");
            backups.run("delete-backups", "history=" + first);
            assertThat(backups.all("history")).containsOnly(second, third);
            aFailedBackupIsAProblem();
            assertThat(cluster.running("shop/db").get(0).path("id").asText()).isEqualTo(task);
        }
    }

    @Test
    void backupsFromBeforeTheKeyStillRestore() {
        Commands.run("chmod", "755", location.toString());
        try (Slipway cluster = Slipway.up(folder.resolve("home"), "--resources", "cpus:2;mem:2048;disk:20000")) {
            db = new Postgres(cluster, "postgresql");
            backups = new PostgresBackups(db);
            db.cli("package", "install", "postgresql", "--package-version=0.3.0", "--set=backup.location=" + location);
            db.awaitDeployment();
            db.sql("app", "CREATE TABLE t (n int PRIMARY KEY); INSERT INTO t VALUES (1)");
            backups.run("backup");
            List<String> plain = backups.all("backup");
            assertThat(location.resolve("postgresql/_encrypted")).doesNotExist();

            db.update();
            db.sql("app", "INSERT INTO t VALUES (2)");
            backups.run("backup");
            assertThat(location.resolve("postgresql/_encrypted")).isNotEmptyDirectory();
            assertThat(backups.all("backup")).hasSizeGreaterThan(plain.size()).containsAll(plain);

            backups.run("restore", "backup=" + plain.getLast());
            assertThat(backups.rows()).isEqualTo("{1}");
        }
    }

    private void copiesIntoANewService() throws IOException {
        String named = "backup=" + backups.all("backup").get(0);
        db.sql("app", "INSERT INTO t VALUES (4)");
        String idle = backups.now();
        backups.run("backup");
        assertThat(backups.all("type")).startsWith("full").endsWith("differential");

        PostgresBackups copy =
                new PostgresBackups(Postgres.install(db.slipway(), "copy", "backup.location=" + location));
        assertThat(copy.refused("restore", "from=shop/db", idle)).contains("copy/source-backup-key");
        Path key = Files.writeString(folder.resolve("key"), db.cli("secret", "get", "shop/db/backup-key"));
        db.cli("secret", "create", "copy/source-backup-key", "--value-file", key.toString());
        copy.run("restore", "from=shop/db", idle);
        assertThat(copy.rows()).isEqualTo("{3,4}");
        assertThat(copy.db().password("app")).isNotEqualTo(db.password("app"));
        copy.run("restore", "from=shop/db", named);
        assertThat(copy.rows()).isEqualTo("{1}");
        db.cli("package", "uninstall", "postgresql", "--app-id=copy", "--wipe", "--yes");
    }

    private void damagedBackupsChangeNothing(String history, String time) {
        String cut = "find \"$0\" -type f \\( -name '*.lz4' -o -path '*/bundle/*' \\) -exec truncate -s 100 {} +";
        Commands.run("sh", "-c", cut, location + "/shop/db/_encrypted/archive/" + history);
        assertThat(backups.refused("restore", time)).contains("nothing was changed");
        Commands.run("sh", "-c", cut, location + "/shop/db/_encrypted/backup/" + history);
        assertThat(backups.refused("restore", time)).contains("pgbackrest failed");
        assertThat(backups.rows()).isEqualTo("{3,4}");
    }

    private void aFailedBackupIsAProblem() {
        Commands.run("chmod", "0", location + "/shop/db");
        try {
            assertThat(backups.refused("backup")).contains("Permission denied");
            db.await(
                    "the problem",
                    () -> db.slipway().json("/slipway/v1/problems").toString().contains("the last backup has failed"));
        } finally {
            Commands.run("chmod", "755", location + "/shop/db");
        }
        backups.run("backup", "type=full");
        assertThat(backups.all("type")).endsWith("full");
        db.await("the end of that warning", () -> db.show("warnings").size() == 1);
        assertThat(db.show("warnings").toString()).contains("can lose its slot after 64 minutes");
    }
}
