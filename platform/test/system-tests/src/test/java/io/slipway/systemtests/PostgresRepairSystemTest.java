package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single node meets wrong options, a dropped database and damaged files. */
@LongTest(guards = {"postgresql", "services"})
@SystemTest(part = Part.SERVICES)
@Needs(Need.POSTGRESQL)
class PostgresRepairSystemTest {
    @TempDir
    Path folder;

    @TempDir
    Path location;

    private Postgres db;
    private PostgresBackups backups;

    @Test
    void mistakesAndDamageLoseNothing() {
        Commands.run("chmod", "755", location.toString());
        try (Slipway cluster = Slipway.up(folder.resolve("home"))) {
            new TypedCommands(folder, Map.of("SLIPWAY_URL", cluster.url()))
                    .run("echo open-sesame | slipway secret create db/key");
            db = Postgres.install(
                    cluster,
                    "db",
                    "postgresql.databases=app,blog",
                    "postgresql.parameters=max_connections=300",
                    "backup.location=" + location,
                    "backup.key=db/key");
            backups = new PostgresBackups(db);
            db.sql("app", "CREATE TABLE t AS SELECT 1 n; CREATE UNLOGGED TABLE u AS SELECT 7");
            assertThat(db.sql("app", "SHOW data_checksums")).isEqualTo("on");
            assertThat(connect("disable").orFail()).contains("f");
            wrongOptionsStopNothing();
            aDroppedDatabaseComesBack();
            aServerThatCannotStartIsRestored();
            damagedDataIsRefused();
        }
    }

    private Commands.Outcome connect(String mode) {
        String url = "postgresql://app@" + db.address() + "/app?sslmode=" + mode + "&sslrootcert="
                + folder.resolve("ca.pem");
        Commands.run(List.of("tee", folder.resolve("ca.pem").toString()), db.cli("secret", "get", "db/authority"));
        return Commands.attempt(
                List.of("psql", "-XAtw", url),
                "SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()",
                Map.of("PGPASSWORD", db.password("app")));
    }

    private void wrongOptionsStopNothing() {
        String started = db.sql("app", "SELECT pg_postmaster_start_time()");
        for (String wrong : List.of("work_mem=64mb", "shared_preload_libraries=absent")) {
            db.cli("package", "update", "postgresql", "--app-id=db", "--set=postgresql.parameters=" + wrong);
            db.await(
                    "the refusal",
                    () -> db.slipway()
                            .get("/service/db/v1/plans/update")
                            .body()
                            .matches("(?s).*keeps running.*" + wrong.replaceFirst(".*=", "") + ".*"));
        }
        assertThat(db.sql("app", "SELECT pg_postmaster_start_time()")).isEqualTo(started);
        db.update("postgresql.parameters=work_mem=64MB", "postgresql.tls=required");
        assertThat(db.sql("app", "TABLE u; SHOW max_connections; SHOW work_mem"))
                .isEqualTo("7\n100\n64MB");
        assertThat(connect("verify-full").orFail()).contains("t");
        assertThat(connect("disable").exitCode()).isNotZero();
        db.await("no warnings", () -> db.show("warnings").isEmpty());
    }

    private void aDroppedDatabaseComesBack() {
        backups.run("backup");
        assertThat(Commands.run("sh", "-c", "head -c 8 \"$0\"/db/_encrypted/backup/*/backup.info", location.toString()))
                .startsWith("Salted__");
        db.sql("blog", "CREATE TABLE posts AS SELECT 'last'");
        String time = backups.now();
        db.admin("DROP DATABASE blog");
        backups.run("restore", time);
        assertThat(db.sql("blog", "TABLE posts")).isEqualTo("last");
    }

    private void aServerThatCannotStartIsRestored() {
        String history = backups.awaitHistories(2).get(1);
        db.inNode(0, "cd data/pg-* && rm global/pg_control && kill -QUIT $(head -1 postmaster.pid)");
        db.await(
                "an unhealthy node",
                () -> db.slipway().json("/v2/apps/db").at("/app/tasksUnhealthy").asInt() == 1);
        assertThat(db.cli("service", "db", "show", "backups")).contains(history);
        assertThat(db.cli("service", "db", "shell", "--", "--version")).contains("psql");
        assertThat(backups.run("restore", "history=" + history)).contains("in the folder replaced");
        assertThat(backups.rows()).isEqualTo("{1}");
        db.inNode(0, "test -d data/replaced/base");
    }

    private void damagedDataIsRefused() {
        db.admin("UPDATE pg_database SET datconnlimit = -2 WHERE datname = 'blog'");
        String history = "history=" + backups.awaitHistories(3).get(2);
        assertThat(backups.refused("restore", history)).contains("nothing was changed", "blog");
        backups.run("restore", history, "check=false");
        assertThat(backups.rows()).isEqualTo("{1}");
        assertThat(db.show("warnings").toString()).contains("blog is partly dropped");
    }
}
