package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The package {@code postgresql} with its default options. */
@SystemTest(part = Part.SERVICES)
@Needs(Need.POSTGRESQL)
class PostgresSystemTest {
    @Test
    void theOwnerLogsInWithItsSecretAndOwnsWhatTheShellCreates(@TempDir Path folder) {
        try (Slipway cluster = Slipway.up(folder.resolve("home"))) {
            Postgres db = Postgres.install(cluster, "postgresql");
            db.cli("service", "postgresql", "shell", "--", "-c", "CREATE TABLE cities AS SELECT 'Oslo' AS name");

            assertThat(db.sql("app", "TABLE cities; DROP TABLE cities")).isEqualTo("Oslo");
            JsonNode task = cluster.running("postgresql").get(0);
            assertThat(cluster.get("http://" + task.path("host").asText() + ":" + task.at("/ports/1") + "/metrics")
                            .body())
                    .contains(
                            "postgresql_up 1\n",
                            "postgresql_primary 1\n",
                            "postgresql_commits_total{database=\"app\"} ")
                    .containsOnlyOnce("# TYPE postgresql_commits_total counter\n");
        }
    }
}
