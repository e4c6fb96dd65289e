package io.slipway.universe.cassandra.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncryptedStoreTest {
    private static final String FILE = "db/files/a";

    @TempDir
    Path location;

    @TempDir
    Path disk;

    private BackupStore store(String appId, String own, String source) {
        return new EncryptedStore(
                new FolderStore(location), new EncryptedStore.Keys(appId, own, source), disk.resolve("tmp/scratch"));
    }

    @Test
    void filesOfAnyLengthComeBackAndAreUnreadableInTheStore() throws IOException {
        for (int length : new int[] {0, 7, FileCipher.CHUNK_BYTES, 2 * FileCipher.CHUNK_BYTES + 1}) {
            Path file = Files.writeString(disk.resolve("in"), "x".repeat(length));
            store("/db", "key", "").put(FILE, file);
            store("/copy", "other", "key").fetch(FILE, disk.resolve("out"));

            assertThat(disk.resolve("out")).hasSameBinaryContentAs(file);
            assertThat(location.resolve("db/_encrypted/files/a"))
                    .content(ISO_8859_1)
                    .doesNotContain("xxxxxxx");
        }
        assertThat(location.resolve(FILE)).doesNotExist();
        assertThat(disk.resolve("tmp")).isEmptyDirectory();
    }

    @Test
    void aWrongKeyACutFileAndAnotherFileAreRefused() throws IOException {
        store("/db", "key", "").put(FILE, new byte[FileCipher.CHUNK_BYTES]);
        assertThatThrownBy(() -> store("/copy", "key", "wrong").get(FILE))
                .hasMessageContaining("the secret copy/source-backup-key");
        assertThatThrownBy(() -> store("/db", "", "").get(FILE)).hasMessageContaining("the secret db/backup-key");

        Path stored = location.resolve("db/_encrypted/files/a");
        Files.copy(stored, stored.resolveSibling("b"));
        assertThatThrownBy(() -> store("/db", "key", "").get("db/files/b")).hasMessageContaining("is damaged");

        byte[] whole = Files.readAllBytes(stored);
        Files.write(stored, Arrays.copyOf(whole, whole.length - 16));
        assertThatThrownBy(() -> store("/db", "key", "").get(FILE)).hasMessageContaining("is damaged");
    }

    @Test
    void filesFromBeforeTheKeyAreReadReplacedAndDeleted() throws IOException {
        BackupStore plain = new FolderStore(location);
        plain.put(FILE, new byte[] {1});
        plain.put("db/latest/a", new byte[] {2});
        BackupStore store = store("/db", "key", "");

        store.fetch(FILE, disk.resolve("out"));
        assertThat(disk.resolve("out")).hasBinaryContent(new byte[] {1});
        assertThat(store.get("db/latest/a")).containsExactly(2);
        store.put("db/latest/a", new byte[] {3});
        assertThat(store.get("db/latest/a")).containsExactly(3);
        assertThat(store.list("db/")).containsKeys(FILE, "db/latest/a");

        store.delete(FILE);
        assertThat(plain.list("db/")).containsOnlyKeys("db/_encrypted/latest/a");
    }
}
