package io.slipway.installer.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.backups.file.BackupFile;
import io.slipway.backups.file.BackupKey;
import io.slipway.client.Backups;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackedUpFilesTest {
    private final List<Json> sent = new ArrayList<>();
    private final Backups backups = new SlipwayClient(
                    new LoopbackTransport(request -> {
                        sent.add(Json.parse(request.body()));
                        return CompletableFuture.completedFuture(HttpResponse.json(200, "{}"));
                    }),
                    Duration.ofMinutes(1),
                    warning -> {})
            .backups();

    @Test
    void sendsWhatARestoreNeedsOnlyForTheUsersKey(@TempDir Path home) throws IOException {
        Path site = Files.createDirectory(home.resolve("site"));
        Path yaml = Files.writeString(site.resolve("prod.yaml"), "cluster-name: prod");
        BackupKey key = BackupKey.generate();
        try (StateFolder state = StateFolder.of(yaml, "prod", Clock.system()).locked()) {
            BackedUpFiles files = new BackedUpFiles(
                    state,
                    yaml,
                    Map.of(
                            "ip-detect-file",
                            Files.createFile(site.resolve("detect")),
                            "tls-key",
                            Files.createFile(home.resolve("door.key"))));
            state.write("join-token", "secret");
            state.write("admin-password", "secret");
            files.send(backups);
            assertThat(sent.get(0).get("files").text()).contains("");

            files.useKey(key.sealing());
            files.send(backups);
            state.journal("a step");
            assertThat(files.haveChanged()).isFalse();
            Files.writeString(yaml, "cluster-name: prod # edited");
            assertThat(files.haveChanged()).isTrue();
        }
        byte[] head = "SLWPBKUP\0\0\0\1\0\0".getBytes(StandardCharsets.UTF_8);
        byte[] plain = ByteBuffer.allocate(head.length + 32)
                .put(head)
                .put(Sha256.digest().digest(head))
                .array();
        BackupFile file = new BackupFile(
                key.sealing(),
                Instant.EPOCH,
                plain,
                sent.get(1).get("files").text().map(Base64.getDecoder()::decode));
        assertThat(BackupFile.open(file.bytes(), "b", Optional.of(key))
                        .installer()
                        .orElseThrow()
                        .files())
                .containsOnlyKeys(
                        "cluster.yaml",
                        "detect",
                        ".slipway-install/prod/join-token",
                        ".slipway-install/prod/backup-key.pub",
                        ".slipway-install/prod/copies/tls-key");
    }
}
