package io.slipway.universe.cassandra.backup.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.http.s3.BucketAccess;
import io.slipway.runtime.config.ConfigException;
import io.slipway.universe.cassandra.backup.StoreException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class S3StoreTest {
    @TempDir
    Path folder;

    private SmallS3 server;

    @BeforeEach
    void start() throws IOException {
        server = new SmallS3("backups", "key-1");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private S3Store store(String location, String credentials, long partBytes) {
        return S3Store.open(new BucketAccess(location, server.endpoint(), "us-east-1", credentials, ""), partBytes);
    }

    @Test
    void keepsFilesBelowTheFolderOfItsLocation() throws IOException {
        Path file = Files.writeString(folder.resolve("rows"), "1\n2\n");
        try (S3Store store = store("s3://backups/data/", "key-1:secret", 100)) {
            store.put("a/files/1", file);
            store.put("a/files/2", "small".getBytes(StandardCharsets.UTF_8));
            store.put("a/files/3", new byte[0]);
            store.put("b/files/4", new byte[1]);
            assertThat(server.files).containsKeys("data/a/files/1", "data/b/files/4");
            assertThat(store.list("a/"))
                    .as("on two pages")
                    .isEqualTo(Map.of("a/files/1", 4L, "a/files/2", 5L, "a/files/3", 0L));
            assertThat(new String(store.get("a/files/2"), StandardCharsets.UTF_8))
                    .isEqualTo("small");
            store.fetch("a/files/1", folder.resolve("copy"));
            assertThat(folder.resolve("copy")).hasSameBinaryContentAs(file);
            store.delete("a/files/1");
            store.delete("a/files/1");
            assertThat(store.list("a/")).hasSize(2);
        }
    }

    @Test
    void sendsLargeFilesInParts() throws IOException {
        byte[] content = new byte[1050];
        for (int i = 0; i < content.length; i++) {
            content[i] = (byte) i;
        }
        Path file = Files.write(folder.resolve("large"), content);
        try (S3Store store = store("s3://backups", "key-1:secret", 100)) {
            store.put("large", file);
        }
        assertThat(server.files.get("large")).isEqualTo(content);
        assertThat(server.uploads).isEmpty();
    }

    @Test
    void namesTheCauseAndTheRemedy() {
        try (S3Store store = store("s3://backups", "key-2:secret", 100)) {
            assertThatThrownBy(() -> store.list("a/"))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("access is denied: check the secret in backup.credentials")
                    .hasMessageNotContaining(":secret");
        }
        try (S3Store store = store("s3://others", "key-1:secret", 100)) {
            assertThatThrownBy(() -> store.put("a", new byte[1])).hasMessageContaining("there is no such bucket");
        }
        assertThatThrownBy(() -> S3Store.open(new BucketAccess("s3://B_/x", "minio:9000", "r", "secret", ""), 100))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("'s3://B_/x' has no valid bucket")
                .hasMessageContaining("must have the form ACCESS-KEY:SECRET-KEY")
                .hasMessageContaining("the backup endpoint is 'minio:9000'")
                .hasMessageNotContaining("secret\n");
    }

    /** The chain begins with system properties. The metadata service stays off for the rest of this JVM. */
    @Test
    void withoutAKeyItUsesTheCredentialChain() {
        System.setProperty("aws.disableEc2Metadata", "true");
        Map<String, String> key =
                Map.of("aws.accessKeyId", "key-1", "aws.secretAccessKey", "s", "aws.sessionToken", "of-chain");
        key.forEach(System::setProperty);
        try {
            for (String credentials : List.of("", "key-1:secret\nof-secret\n")) {
                try (S3Store store = store("s3://backups", credentials, 100)) {
                    store.put("a", new byte[1]);
                }
            }
            assertThat(server.tokens).containsExactly("of-chain", "of-secret");
        } finally {
            key.keySet().forEach(System::clearProperty);
        }
    }

    @Test
    void aFailedAbortDoesNotHideWhyAnUploadFailed() throws IOException {
        Path file = Files.write(folder.resolve("large"), new byte[300]);
        server.refusals.putAll(Map.of("PUT", 403, "DELETE", 404));
        try (S3Store store = store("s3://backups", "key-1:secret", 100)) {
            assertThatThrownBy(() -> store.put("large", file)).hasMessageContaining("access is denied");
        }
    }
}
