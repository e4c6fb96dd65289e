package io.slipway.backups.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.backups.PlainBackups;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFileTest {
    private static final Instant TIME = Instant.parse("2026-12-30T03:00:00Z");
    private static final InstallerFiles INSTALLER = new InstallerFiles(
            Map.of("cluster.yaml", utf8("cluster-name: prod"), ".slipway-install/prod/ca/ca.key", utf8("root key")));

    private final BackupKey key = BackupKey.generate();

    @TempDir
    Path folder;

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private BackupFile encrypted(byte[] state) {
        return new BackupFile(key.sealing(), TIME, state, Optional.of(INSTALLER.seal(key.sealing())));
    }

    @Test
    void opensWithTheKeyFromItsFile() throws IOException {
        byte[] state = PlainBackups.of("prod-1", 200_000);
        Path file = Files.write(folder.resolve("backup"), encrypted(state).bytes());
        key.write(folder.resolve("key"));

        OpenedBackup opened = BackupFile.open(file, Optional.of(BackupKey.read(folder.resolve("key"))));

        assertThat(opened.state()).isEqualTo(state);
        assertThat(opened.cluster()).isEqualTo("prod-1");
        assertThat(opened.time()).contains(TIME);
        assertThat(opened.installer().orElseThrow().digest()).isEqualTo(INSTALLER.digest());
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).doesNotContain("prod-1");
        assertThat(Files.getPosixFilePermissions(folder.resolve("key"))).hasSize(2);
    }

    @Test
    void opensPlainBackupsWithoutAKey() {
        byte[] state = PlainBackups.of("old", 10);
        assertThat(BackupFile.open(state, "b", Optional.empty()).cluster()).isEqualTo("old");
        state[20] ^= 1;
        assertThatThrownBy(() -> BackupFile.open(state, "b", Optional.empty())).hasMessageContaining("is damaged");
    }

    @Test
    void namesTheKeyThatIsNeeded() {
        byte[] file = encrypted(PlainBackups.of("c", 10)).bytes();
        assertThatThrownBy(() -> BackupFile.open(file, "b", Optional.empty()))
                .hasMessageContainingAll("--key-file", key.sealing().id());
        assertThatThrownBy(() -> BackupFile.open(file, "b", Optional.of(BackupKey.generate())))
                .hasMessageContainingAll("wrong key", key.sealing().id());
    }

    @Test
    void everyChangedByteAndEveryTruncationIsDamage() {
        byte[] file = encrypted(PlainBackups.of("c", 10)).bytes();
        for (int at = 0; at < file.length; at++) {
            byte[] changed = file.clone();
            changed[at] ^= 1;
            for (byte[] bad : List.of(changed, Arrays.copyOf(file, at))) {
                assertThatThrownBy(() -> BackupFile.open(bad, "b", Optional.of(key)))
                        .hasMessageContaining("is damaged");
            }
        }
    }

    @Test
    void aMatchingChecksumDoesNotHideAChange() {
        byte[] file = encrypted(PlainBackups.of("c", 200_000)).bytes();
        byte[] changed = Arrays.copyOf(file, file.length - 32);
        changed[changed.length - 1] ^= 1;
        for (byte[] bad : List.of(changed, Arrays.copyOf(file, 100_000))) {
            assertThatThrownBy(() -> BackupFile.open(PlainBackups.withChecksum(bad), "b", Optional.of(key)))
                    .hasMessageContaining("changed after it was encrypted");
        }
    }

    @Test
    void theWriterVerifiesOnlyItsOwnFile() {
        byte[] state = PlainBackups.of("c", 10);
        BackupFile file = encrypted(state);
        file.verify(file.bytes(), "b");
        assertThatThrownBy(() -> file.verify(encrypted(state).bytes(), "b")).hasMessageContaining("is damaged");
    }

    @Test
    void refusesAMistypedKey() throws IOException {
        Path file = folder.resolve("key");
        key.write(file);
        char[] text = Files.readString(file).toCharArray();
        text[50] = text[50] == '0' ? '1' : '0';
        Files.writeString(file, new String(text));
        assertThatThrownBy(() -> BackupKey.read(file)).hasMessageContaining("wrong character");
        Files.writeString(file, "a password");
        assertThatThrownBy(() -> BackupKey.read(file)).hasMessageContaining("has no backup key");
    }

    @Test
    void installerFilesReplaceNothingAndStayInTheirFolder() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), "new addresses");
        assertThat(INSTALLER.writeMissing(folder)).containsExactly(".slipway-install/prod/ca/ca.key");
        assertThat(folder.resolve("cluster.yaml")).hasContent("new addresses");
        for (String name : List.of("../x", "/x", "a/../../x")) {
            assertThatThrownBy(() -> new InstallerFiles(Map.of(name, new byte[0])))
                    .hasMessageContaining("is not below");
        }
    }
}
