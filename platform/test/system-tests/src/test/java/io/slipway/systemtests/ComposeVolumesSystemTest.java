package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data follows the names of a Compose file's volumes through all ordinary edits, on agents that are not root. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES, Need.CURL})
@LongTest(guards = {"deploy", "definitions", "compose", "agent", "volumes", "scheduler"})
@SystemTest
class ComposeVolumesSystemTest {
    private static final String FILE = """
        name: notes
        x-small: &small {image: test-web, mem_limit: 64m, stop_grace_period: 0s}
        volumes: {data: , files: , logs: }
        services:
          migrate: {<<: *small, entrypoint: [sh, -c, 'echo run >>/f/runs'], volumes: ['files:/f'], x-slipway: {job: true}}
          api: {<<: *small, scale: 2, ports: ['8082:80'], volumes: ['files:/www']}
        """;

    private Laptop laptop;

    private Commands.Outcome deploy(String services, String options) {
        return laptop.shell("cd && cat >compose.yaml <<'END'\n" + FILE + services.indent(2)
                + "END\nslipway deploy -f . --timeout 4m " + options + " 2>&1");
    }

    private String slipway(String arguments) {
        return laptop.shell("slipway " + arguments + " 2>&1").orFail();
    }

    private void hasTheData() {
        Map.of("8081/saved", "rows", "8082/saved", "upload", "8082/runs", "run")
                .forEach((path, text) -> laptop.await(
                        text,
                        () -> laptop.run("curl", "-s", "--noproxy", "*", "http://127.0.0.1:" + path)
                                .out()));
    }

    @Test
    void dataIsTakenOverSharedRenamedMovedAndWiped(@TempDir Path folder) throws IOException {
        try (Laptop started = new Laptop(folder, Laptop.NOBODY)) {
            laptop = started;
            laptop.shell("docker run --rm -v notes_files:/f --entrypoint sh test-web -c 'echo upload >/f/saved'")
                    .orFail();
            laptop.up("--agents", "3");
            assertThat(deploy("db: {<<: *small, ports: ['8081:80'], volumes: ['data:/www']}", "")
                            .orFail())
                    .contains("takes over the data of the engine's volume notes_files");
            slipway("app exec /notes/db -- sh -c 'echo rows >/www/saved'");
            hasTheData();

            String renamed = """
                store: {<<: *small, ports: ['8081:80'], volumes: ['data:/www', 'logs:/logs']}
                reader: {<<: *small, volumes: ['data:/src:ro']}
                """;
            assertThat(deploy(renamed, "").out()).contains("--remove-orphans");
            deploy(renamed, "--remove-orphans").orFail();
            hasTheData();
            assertThat(slipway("app exec /notes/reader -- sh -c 'cat /src/saved; ! touch /src/new'"))
                    .contains("rows", "Read-only");

            assertThat(slipway("volume move /notes/data --yes").lines())
                    .filteredOn(line -> line.startsWith("Moved"))
                    .hasSize(2);
            slipway("volume move /notes/files --yes");
            hasTheData();
            slipway("group remove /notes --yes --wait");
            deploy(renamed, "").orFail();
            hasTheData();

            assertThat(slipway("group remove /notes --wipe --yes --wait"))
                    .contains("/notes/data on", "/notes/files on", "/notes/logs on", "last backup: none")
                    .doesNotContain("stay");
            assertThat(slipway("volume list")).contains("There are no persistent volumes");
            laptop.await(
                    "[]",
                    () -> laptop.shell("echo \"[$(find ~ -path '*/volumes/*' -name 'notes*' -type d)]\"")
                            .out());
        }
    }
}
