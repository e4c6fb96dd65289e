package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import io.slipway.testing.UserCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups of three nodes in MinIO. */
@LongTest(guards = "postgresql")
@SystemTest(part = Part.SERVICES)
@Needs({Need.POSTGRESQL, Need.MINIO, Need.OPENSSL})
class PostgresBucketSystemTest {
    private static final String PREPARE = """
            cd "$0" && mkdir -p certs data/backups && echo operator:open-sesame >key
            openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -addext subjectAltName=DNS:localhost \\
              -keyout certs/private.key -out certs/public.crt
            """;

    @TempDir
    Path folder;

    @Test
    void allNodesGoBackToATimeBeforeTheirLastSwitchover() throws IOException, InterruptedException {
        int port = Ports.free();
        Process minio = minio(port);
        try (Slipway cluster = Slipway.up(folder.resolve("home"), "--resources", "cpus:2;mem:2048;disk:20000")) {
            Await.despiteErrors(
                    "MinIO",
                    Duration.ofMinutes(2),
                    () -> Files.readString(folder.resolve("minio.out")).contains("API: "));
            assertThat(cluster.cli("secret", "create", "key", "--value-file", folder + "/key")
                            .exitCode())
                    .isZero();
            Postgres db = Postgres.install(
                    cluster,
                    "db",
                    "node.count=3",
                    "postgresql.lease-seconds=60",
                    "backup.location=s3://backups/sql",
                    "backup.credentials=key",
                    "backup.endpoint=https://localhost:" + port,
                    "backup.ca=" + Files.readString(folder.resolve("certs/public.crt")));
            PostgresBackups backups = new PostgresBackups(db);
            backups.run("backup");
            assertThat(folder.resolve("data/backups/sql/db/backup")).isNotEmptyDirectory();
            db.sql("app", "CREATE TABLE t AS SELECT 1 AS n");
            String time = backups.now();

            int before = backups.all("backup").size();
            backups.run("switchover");
            db.await("a backup by the new primary", () -> backups.all("backup").size() > before);
            db.sql("app", "DROP TABLE t");
            backups.run("restore", time);

            db.sql("app", "INSERT INTO t VALUES (2)");
            for (String role : List.of("primary", "synchronous", "replica")) {
                db.await(
                        "the rows on the " + role,
                        () -> db.attempt(db.member(role).path("address").asText(), "app", "app", "SELECT sum(n) FROM t")
                                .out()
                                .strip()
                                .equals("3"));
            }
            backups.run("delete-backups", "history=" + backups.awaitHistories(2).get(0));
            backups.awaitHistories(1);
        } finally {
            minio.destroyForcibly().waitFor();
        }
    }

    private Process minio(int port) throws IOException {
        Commands.run("sh", "-ec", PREPARE, folder.toString());
        ProcessBuilder builder = new ProcessBuilder(
                UserCache.installed("minio/bin/minio").toString(),
                "server",
                "--certs-dir=certs",
                "--address=127.0.0.1:" + port,
                "data");
        builder.environment().putAll(Map.of("MINIO_UPDATE", "off", "MINIO_BROWSER", "off", "HOME", folder.toString()));
        builder.environment().putAll(Map.of("MINIO_ROOT_USER", "operator", "MINIO_ROOT_PASSWORD", "open-sesame"));
        return builder.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("minio.out").toFile())
                .start();
    }
}
