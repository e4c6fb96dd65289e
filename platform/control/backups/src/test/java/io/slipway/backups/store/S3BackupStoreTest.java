package io.slipway.backups.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.testing.Await;
import io.slipway.testing.Minio;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Need.MINIO)
class S3BackupStoreTest {
    private Minio minio;

    @TempDir
    Path folder;

    private BackupStore store(String location, String secret) {
        return BackupLocation.of(location, minio.endpoint(), "", "tester:" + secret, "")
                .open();
    }

    @Test
    void keepsToItsFolderAndExplainsFailures() throws Exception {
        byte[] content = new byte[3 << 20];
        new Random(1).nextBytes(content);
        minio = new Minio(folder);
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
            minio.close();
            assertThatThrownBy(prod::list).hasMessageContaining("cannot list").hasMessageNotContaining("the:secret");
        } finally {
            minio.close();
        }
    }
}
