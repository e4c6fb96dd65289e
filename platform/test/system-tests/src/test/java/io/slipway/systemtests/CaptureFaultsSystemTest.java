package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The connector of the guide meets quiet tables, a restore, and a new primary. */
@LongTest(guards = {"kafka-connect", "postgresql"})
@SystemTest(part = Part.SERVICES)
@Needs(Need.POSTGRESQL)
class CaptureFaultsSystemTest {
    private static final String CONNECTOR = "slipway service kafka-connect connector ";

    @TempDir
    Path folder;

    @TempDir
    Path location;

    private TypedCommands shell;
    private Postgres db;

    @Test
    void noCommitIsSkippedSilently() throws IOException {
        Commands.run("chmod", "755", location.toString());
        List<String> guide =
                TypedCommands.of(Checkout.section("docs/data/kafka-connect.md", "Capture changes from PostgreSQL"));
        try (Slipway cluster = Slipway.up(folder.resolve("home"), "--resources", "cpus:4;mem:6144;disk:40000")) {
            shell = new TypedCommands(folder, Map.of("SLIPWAY_URL", cluster.url()));
            db = new Postgres(cluster, "postgresql");
            try {
                shell.run(guide.get(0)
                        .replace("slipway package install cassandra", "")
                        .replace("--wait", "--wait --set backup.location=" + location));
                guide.subList(1, 3).forEach(shell::run);
                theSlotMovesWhileOnlyAnotherDatabaseIsWritten();
                aRestoreStopsTheConnectorUntilItIsReset();
                theConnectorFollowsThePrimary();
            } catch (AssertionError e) {
                throw shell.withLog("kafka-connect", e);
            }
        }
    }

    private void insert(String city) {
        db.sql("shop", "INSERT INTO orders (city, total) VALUES ('" + city + "', 1)");
    }

    private void awaitRow(String city) {
        shell.await("slipway service kafka topic consume shop.public.orders", city);
    }

    private void theSlotMovesWhileOnlyAnotherDatabaseIsWritten() {
        String position =
                db.admin("CREATE TABLE noise AS SELECT generate_series(1, 50000); SELECT pg_current_wal_lsn()");
        db.await(
                "a slot that moves",
                () -> db.admin("CHECKPOINT; SELECT restart_lsn >= '" + position + "' FROM pg_replication_slots")
                        .equals("t"));
        assertThat(shell.run("slipway service kafka topic list")).doesNotContain("shop.message");
    }

    private void aRestoreStopsTheConnectorUntilItIsReset() {
        PostgresBackups backups = new PostgresBackups(db);
        backups.awaitHistories(1);
        String time = "time=" + db.admin("SELECT clock_timestamp() FROM pg_sleep(1)");
        db.admin("INSERT INTO noise VALUES (0); SELECT pg_switch_wal();\n".repeat(8));
        insert("Undone");
        awaitRow("Undone");
        assertThat(backups.run("restore", time)).contains("connector reset");
        insert("Restored");
        shell.await(CONNECTOR + "list", "connector reset orders");
        db.await(
                "the problem",
                () -> db.slipway().json("/slipway/v1/problems").toString().contains("the connector orders has failed"));
        shell.run(CONNECTOR + "reset orders --yes");
        awaitRow("Restored");
    }

    private void theConnectorFollowsThePrimary() {
        String before = db.address();
        db.update("node.count=3");
        if (db.address().equals(before)) {
            new PostgresBackups(db).run("switchover");
        }
        insert("Moved");
        awaitRow("Moved");
    }
}
