package io.slipway.installer.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.installer.host.Result;
import io.slipway.installer.testing.FolderMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the steps make of the answers of a host's own programs. */
class HostProgramsTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    Path folder;

    private FolderMachine host;

    @BeforeEach
    void prepare() throws IOException {
        host = new FolderMachine("host", Files.createDirectory(folder.resolve("host")), folder.resolve("starts"));
    }

    private Result run(String commands) {
        return host.run(new Scripts(host.root().toString(), LIMIT).changing(commands), LIMIT);
    }

    @Test
    void anHaproxyThatIsTooOldIsRefused() throws IOException {
        host.replaceTool("haproxy", "echo HAProxy version 2.4.24-0ubuntu0.22.04.1 2023/10/31");
        assertThat(run("look_haproxy").out()).contains("absent");
        Result old = run("make_haproxy /proxy");
        assertThat(old.ok()).isFalse();
        assertThat(old.text()).contains("HAProxy 2.4, but edge needs 2.6");

        host.replaceTool("haproxy", "echo HAProxy version 2.6.12-1 2023/10/31");
        assertThat(run("make_haproxy /proxy && look_haproxy").out()).contains("installed");
    }

    @Test
    void theFloatingAddressIsSetUpAgainWhileSelinuxStopsItsCheck() throws IOException {
        Path config =
                Files.createDirectories(host.root().resolve("etc/slipway")).resolve("address.conf");
        Files.writeString(config, "# print\n");
        host.replaceTool("getsebool", "echo \"$1 --> off\"");
        assertThat(run("look_address").out()).contains("stopped");

        host.replaceTool("getsebool", "echo \"$1 --> on\"");
        assertThat(run("look_address").out()).contains("print");
    }

    @Test
    void aStartThatTimesOutSaysSo() throws IOException {
        host.replaceTool(
                "systemctl",
                "[ $1 != restart ] || { echo \"Job for $2 failed because a timeout was exceeded.\"; exit 1; }");

        assertThat(run("make_service slipway-agent.service new").text()).contains("has timed out");
    }
}
