package io.slipway.backups.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.testing.Await;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Need.MINIO)
class S3BackupStoreTest {
    private final String address = "127.0.0.1:" + Ports.free();

    @TempDir
    Path folder;

    private BackupStore store(String location, String secret) {
        return BackupLocation.of(location, "http://" + address, "", "tester:" + secret, "")
                .open();
    }

    private Process minio() throws IOException {
        Files.createDirectories(folder.resolve("data/backups"));
        ProcessBuilder server = new ProcessBuilder(
                System.getenv("HOME") + "/.cache/minio/bin/minio", "server", "--quiet", "--address", address, "data");
        server.environment().clear();
        server.environment()
                .putAll(Map.of(
                        "HOME",
                        folder.toString(),
                        "MINIO_UPDATE",
                        "off",
                        "MINIO_BROWSER",
                        "off",
                        "MINIO_ROOT_USER",
                        "tester",
                        "MINIO_ROOT_PASSWORD",
                        "the:secret"));
        return server.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    @Test
    void keepsToItsFolderAndExplainsFailures() throws Exception {
        byte[] content = new byte[3 << 20];
        new Random(1).nextBytes(content);
        Process minio = minio();
        try (BackupStore prod = store("s3://backups/prod 1+ü/", "the:secret");
                BackupStore root = store("s3://backups", "the:secret");
                BackupStore missing = store("s3://missing", "the:secret");
                BackupStore refused = store("s3://backups", "wrong")) {
            Await.despiteErrors("MinIO", Duration.ofMinutes(2), () -> {
                root.put("top", new byte[1]);
                return true;
            });
            prod.put("one", content);

            assertThat(prod.get("one")).isEqualTo(content);
            assertThat(prod.list()).isEqualTo(Map.of("one", (long) content.length));
            assertThat(root.list()).containsOnlyKeys("top");
            prod.delete("one");
            assertThatThrownBy(() -> prod.get("one")).hasMessageContaining("does not exist");
            assertThatThrownBy(missing::list).hasMessageContaining("bucket does not exist");
            assertThatThrownBy(refused::list).hasMessageContaining("--s3-credentials-file");
            minio.destroyForcibly().waitFor();
            assertThatThrownBy(prod::list).hasMessageContaining("cannot list").hasMessageNotContaining("the:secret");
        } finally {
            minio.destroyForcibly().waitFor();
        }
    }
}
