package io.slipway.installer.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.installer.testing.FolderMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PostgresqlStepTest {
    @Test
    void installsWhatIsMissingThroughTheProxyAndLeavesTheHostsOwnServers(@TempDir Path folder) throws IOException {
        var host = new FolderMachine("host", Files.createDirectory(folder.resolve("host")), folder.resolve("starts"));
        Path calls = folder.resolve("calls");
        for (String tool : List.of("systemctl", "apt-mark", "apt-get")) {
            host.replaceTool(tool, "echo \"$http_proxy $*\" >>" + calls);
        }
        add(host, "usr/lib/postgresql/16/bin/postgres", "usr/local/bin/etcd", "usr/bin/openssl");
        var step = new PostgresqlStep(host.root().toString(), Duration.ofMinutes(2), Map.of("http_proxy", "proxy"));

        assertThat(step.provide(host)).contains("patroni python3-etcd python3-idna pgbackrest");
        assertThat(calls)
                .content()
                .containsPattern("proxy .* install patroni python3-etcd python3-idna pgbackrest\n")
                .contains("mask patroni.service", "manual postgresql-16")
                .doesNotContain("etcd.service");
        assertThat(host.root().resolve("etc/postgresql-common")).doesNotExist();

        host.replaceTool("apt-get", "echo 'E: Unable to locate package patroni' >&2; exit 100");
        assertThatThrownBy(() -> step.provide(host)).hasMessageContaining("Unable to locate package patroni");

        add(host, "usr/bin/patroni", "usr/bin/pgbackrest");
        assertThat(step.provide(host)).isEmpty();
    }

    private static void add(FolderMachine host, String... programs) throws IOException {
        for (String program : programs) {
            Path file = host.root().resolve(program);
            Files.createDirectories(file.getParent());
            assertThat(Files.createFile(file).toFile().setExecutable(true)).isTrue();
        }
    }
}
