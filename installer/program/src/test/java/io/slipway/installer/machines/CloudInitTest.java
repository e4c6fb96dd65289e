package io.slipway.installer.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.LocalHost;
import io.slipway.installer.host.Result;
import io.slipway.installer.inventory.InventoryReader;
import io.slipway.installer.plan.Layout;
import io.slipway.installer.plan.Secrets;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.testing.FolderMachine;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file, and what it does on a machine whose disk is a folder. */
@Needs({Need.LINUX, Need.CURL})
class CloudInitTest {
    private static final JoinOrder ORDER = new JoinOrder(
            "prod-1",
            List.of(new Secrets.TlsFile("ca.pem", "the root\n", false)),
            List.of("127.0.0.1"),
            JoinOrder.Hosts.of(InventoryReader.read("""
                    masters: [127.0.0.1]
                    agent-port: 6061
                    postgresql: true
                    master-settings: {gone-after: 77h}
                    agent-settings: {lend: false}
                    """).inventory().orElseThrow()),
            Optional.empty(),
            false,
            new JoinOrder.Grant("id.secret", Map.of("pool", "ci"), true));

    @TempDir
    private Path folder;

    private ReleaseArchive release;

    @BeforeEach
    void pack() throws IOException {
        Path distribution = FolderMachine.distribution(folder, "one");
        Files.writeString(distribution.resolve("bin/slipway"), "#!/bin/sh\necho ran \"$1\" \"$2\"\n");
        release = ReleaseArchive.pack(distribution, folder.resolve("archives"));
    }

    private JsonNode files(Path download) throws IOException {
        String text = new CloudInit(ORDER, release, download.toUri()).text();
        assertThat(text).startsWith("#cloud-config\n").doesNotContain("77h");
        return new YAMLMapper().readTree(text).path("write_files");
    }

    private Result runScript(Path download) throws IOException {
        Path work = Files.createDirectory(folder.resolve("work"));
        String script = files(download).at("/1/content").asText().replace("/var/lib/slipway-join", work.toString());
        return new LocalHost("test", List.of(), Map.of()).run(script, Duration.ofMinutes(1));
    }

    @Test
    void onlyRootCanReadTheOrder() throws IOException {
        JsonNode order = files(release.file()).get(0);

        assertThat(order.path("permissions").textValue()).isEqualTo("0600");
        assertThat(JoinOrder.read(order.path("content").asText())).isEqualTo(ORDER);
    }

    @Test
    void runsTheInstallerOfTheRightArchiveAndLeavesNothing() throws IOException {
        Result result = runScript(Files.copy(release.file(), folder.resolve("it's $here.tar.gz")));

        assertThat(result.out()).as(result.text()).isEqualTo("ran install join\n");
        assertThat(folder.resolve("work")).doesNotExist();
    }

    @Test
    void runsNothingOfAnotherArchive() throws IOException {
        ReleaseArchive other = ReleaseArchive.pack(FolderMachine.distribution(folder, "two"), folder.resolve("other"));
        Result result = runScript(other.file());

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err())
                .contains(other.id().archive() + "; expected " + release.id().archive());
        assertThat(folder.resolve("work")).isEmptyDirectory();
    }

    @Test
    void setsUpTheAgentUntilItHasACertificate() throws IOException {
        FolderMachine machine =
                new FolderMachine("new", Files.createDirectory(folder.resolve("new")), folder.resolve("starts"));
        machine.replaceTool("apt-get", "echo \"$*\" >" + folder.resolve("asked") + "; exit 100");
        SelfInstall install =
                new SelfInstall(ORDER, release, machine, machine.root().toString(), line -> {});

        assertThat(install.run(Clock.system())).isEqualTo("127.0.0.1");
        assertThat(install.run(Clock.system())).isEqualTo("127.0.0.1");
        assertThat(folder.resolve("asked")).content().contains("install postgresql patroni");
        assertThat(folder.resolve("starts")).hasContent("new agent restart");
        assertThat(machine.read(Layout.settings("agent")))
                .contains("attributes = pool:ci", "public = true", "port = 6061", "lend = false")
                .contains("masters = https://127.0.0.1:7070");
        assertThat(machine.read(Layout.tls("agent") + "/ca.pem")).isEqualTo("the root\n");
        assertThat(machine.read(Layout.JOIN_TOKEN)).isEqualTo("id.secret\n");

        Files.createFile(Path.of(machine.root() + Layout.AGENT_CERTIFICATE));
        assertThatThrownBy(() -> install.run(Clock.system()))
                .isInstanceOfSatisfying(
                        HostException.class, e -> assertThat(e.found()).contains("already"));
    }
}
