package io.slipway.installer.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.installer.testing.FolderMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramStepTest {
    @TempDir
    Path folder;

    @Test
    void aHostWithoutAMirrorGetsTheProgramOfThisMachineIfThatFits() throws IOException {
        FolderMachine host =
                new FolderMachine("host", Files.createDirectory(folder.resolve("host")), folder.resolve("starts"));
        host.replaceTool("restic", "echo restic 0.12.1 compiled");
        host.replaceTool("apt-get", "echo \"$http_proxy $*\" >" + folder.resolve("asked") + "; exit 100");
        ProgramStep step = new ProgramStep(
                host.root().toString(), Duration.ofMinutes(2), Map.of("http_proxy", "proxy"), folder.toString());
        assertThatThrownBy(() -> step.provide(host, ProgramStep.Program.RESTIC)).hasMessageContaining("none to copy");
        assertThat(folder.resolve("asked")).content().startsWith("proxy").contains("install restic");

        Files.writeString(folder.resolve("restic"), "#!/bin/sh\nexit 126\n");
        assertThatThrownBy(() -> step.provide(host, ProgramStep.Program.RESTIC))
                .hasMessageContaining("does not run there");
        assertThat(host.root().resolve("usr/local/bin")).isEmptyDirectory();

        Files.writeString(folder.resolve("restic"), "#!/bin/sh\necho restic 0.18.0 compiled\n");
        assertThat(step.provide(host, ProgramStep.Program.RESTIC)).isPresent();
        assertThat(step.provide(host, ProgramStep.Program.RESTIC)).isEmpty();
    }
}
