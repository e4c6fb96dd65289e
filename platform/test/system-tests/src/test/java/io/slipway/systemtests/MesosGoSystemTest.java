package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A framework and a terminal client that are made of mesos-go, the library of the dcos CLI. */
@Needs(Need.MESOS_GO)
@SystemTest(defaultPorts = true)
@LongTest(guards = {"master", "mesos-api", "mesos-wire", "agent"})
class MesosGoSystemTest {
    @TempDir
    Path folder;

    @Test
    void runsTasksInItsExecutorAndTypesIntoTerminals() throws IOException {
        Path source = folder.resolve("main.go");
        Path program = folder.resolve("framework");
        Files.copy(getClass().getResourceAsStream("/mesos-go/main.go"), source);
        Commands.run(
                "env",
                "GO111MODULE=off",
                "GOPATH=/usr/share/gocode",
                "GOCACHE=" + folder.resolve("cache"),
                "CGO_ENABLED=0",
                "go",
                "build",
                "-gcflags=github.com/mesos/...=-N -l",
                "-o",
                program.toString(),
                source.toString());

        try (Slipway slipway = Slipway.up(folder.resolve("home"), "--agents", "1", "--resources", "cpus:2;mem:1024")) {
            assertThat(Commands.run(
                            "timeout",
                            "120",
                            program.toString(),
                            URI.create(slipway.url()).getAuthority()))
                    .contains("one TASK_FINISHED data of one", "two TASK_FINISHED data of two")
                    .contains("session: 31 100", "session exited with 3", "attached: 42 100", "shell TASK_FINISHED");
        }
    }
}
