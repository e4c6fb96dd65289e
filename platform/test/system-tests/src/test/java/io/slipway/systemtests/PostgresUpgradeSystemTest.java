package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A service goes from Debian's PostgreSQL to version 18. */
@LongTest(guards = "postgresql")
@SystemTest(part = Part.SERVICES)
@Needs({Need.POSTGRESQL, Need.POSTGRESQL_18})
class PostgresUpgradeSystemTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void dataNamesAndPasswordsStay(int nodes, @TempDir Path folder) {
        try (Slipway cluster = Slipway.up(folder.resolve("home"), "--resources", "cpus:2;mem:2048;disk:20000")) {
            Postgres db = new Postgres(cluster, "postgresql");
            PostgresBackups plans = new PostgresBackups(db);
            db.cli(
                    "package",
                    "install",
                    "postgresql",
                    "--set=node.count=" + nodes,
                    "--set=node.programs=/usr/lib/postgresql/15/bin:/opt/postgresql-18/bin");
            db.awaitDeployment();
            db.sql("app", "CREATE TABLE t AS SELECT 1 n; CREATE TABLE odd (p regproc)");
            if (nodes == 1) {
                removeChecksums(db, folder);
            }
            String password = db.password("app");
            db.cli("package", "update", "postgresql", "--set=node.programs=/opt/postgresql-18/bin");
            db.awaitDeployment();
            assertThat(db.show("warnings").toString()).contains("upgrade -p version=18");

            String started = db.sql("app", "SELECT pg_postmaster_start_time()");
            assertThat(plans.refused("upgrade", "version=39")).contains("lacks PostgreSQL 39");
            assertThat(plans.refused("upgrade", "version=18")).contains("nothing was changed", "public.odd.p");
            assertThat(db.sql("app", "DROP TABLE odd; SELECT pg_postmaster_start_time()"))
                    .isEqualTo(started);

            aLateFailureBringsTheOldDataBack(db);
            plans.run("upgrade", "version=18");
            assertThat(db.sql("app", "INSERT INTO t VALUES (2); SHOW data_checksums; SHOW server_version"))
                    .startsWith("on\n18");
            db.cli("service", "postgresql", "plan", "start", nodes == 1 ? "restart" : "switchover", "--wait");
            db.await("all rows", () -> plans.rows().equals("{1,2}"));
            assertThat(db.password("app")).isEqualTo(password);
            db.await("no warnings", () -> db.show("warnings").isEmpty());
        }
    }

    /** The program of 0.2.0 created data without them. */
    private static void removeChecksums(Postgres db, Path folder) {
        db.cli("app", "scale", "postgresql", "0", "--wait");
        Commands.run(
                "find",
                folder.toString(),
                "-name",
                "pg-2*",
                "-exec",
                "/usr/lib/postgresql/15/bin/pg_checksums",
                "--disable",
                "{}",
                "+");
        db.cli("app", "scale", "postgresql", "1", "--wait");
        assertThat(db.sql("app", "SHOW data_checksums")).isEqualTo("off");
    }

    /** The check does not notice a view of a column that the new version lacks. */
    private static void aLateFailureBringsTheOldDataBack(Postgres db) {
        db.sql("app", "CREATE VIEW old AS SELECT checkpoints_timed FROM pg_stat_bgwriter");
        assertThat(new PostgresBackups(db).refused("upgrade", "version=18"))
                .contains("nothing was changed", "checkpoints_timed");
        db.await(
                "the old primary",
                () -> db.sql("app", "DROP VIEW IF EXISTS old; SHOW server_version")
                        .startsWith("15"));
    }
}
