package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code slipway package new|validate|build}, which need no cluster. */
class PackageSourceTest {
    @TempDir
    Path folder;

    private static CommandRun run(String... args) {
        return CommandRun.of(Map.of(), "", args);
    }

    private CommandRun create(String name, String... more) {
        String[] args = new String[5 + more.length];
        System.arraycopy(new String[] {"package", "new", name, "--folder", folder.toString()}, 0, args, 0, 5);
        System.arraycopy(more, 0, args, 5, more.length);
        return run(args);
    }

    @Test
    void aNewPackageIsValidAndCanBeBuilt() throws IOException {
        CommandRun made = create("hello");
        assertThat(made.exitCode()).as(made.err()).isZero();
        assertThat(made.out()).contains("H/hello/0").contains("slipway package install hello");
        assertThat(run("package", "validate", folder.toString()).out()).isEqualTo("1 package checked: valid.\n");

        Path file = folder.resolve("repository.json");
        CommandRun built = run("package", "build", folder.toString(), "-o", file.toString(), "--json");
        assertThat(built.exitCode()).as(built.err()).isZero();
        assertThat(Json.parse(built.out()).get("bytes").number(0)).isEqualTo(Files.size(file));
        assertThat(Json.parse(Files.readString(file)).get("packages").items())
                .hasSize(1)
                .allMatch(one -> one.get("name").text("").equals("hello"));
    }

    @Test
    void refusesNamesAndOptionsThatDoNotFitAndKeepsWhatExists() throws IOException {
        assertThat(create("My Tool").err())
                .contains("'My Tool' is not a valid package name")
                .contains("'my-tool'");
        assertThat(create("tool", "--maven", "a:b:1").err()).contains("--cmd is missing");
        assertThat(create("tool", "--cmd", "x").err()).contains("add --maven or --archive");
        assertThat(create("tool", "--maven", "a:b:1", "--archive", "http://x/y", "--cmd", "x")
                        .exitCode())
                .isEqualTo(2);
        assertThat(folder).isEmptyDirectory();

        create("hello");
        Path main = folder.resolve("H/hello/0/package.json");
        Files.writeString(main, "mine");
        CommandRun again = create("hello");
        assertThat(again.exitCode()).isEqualTo(1);
        assertThat(again.err()).contains("exists already");
        assertThat(main).hasContent("mine");
    }

    @Test
    void showsEachErrorWithPlaceAndFixAndBuildsNothing() throws IOException {
        create("hello");
        Path config = folder.resolve("H/hello/0/config.json");
        Files.writeString(config, Files.readString(config).replace("\"integer\"", "\"int\""));
        CommandRun found = run("package", "validate", folder.toString());
        assertThat(found.exitCode()).isEqualTo(1);
        assertThat(found.err()).contains("2 errors in 1 package.");
        assertThat(found.out()).contains(config + ":14: error: option 'service.instances' has the type 'int'");

        Json json = Json.parse(
                run("package", "validate", folder.toString(), "--json").out());
        assertThat(json.get("valid").flag(true)).isFalse();
        assertThat(json.get("findings").items())
                .hasSize(2)
                .allMatch(one -> one.get("fix").text("").equals("correct the type"));

        Path file = folder.resolve("r.zip");
        CommandRun built = run("package", "build", folder.toString(), "-o", file.toString());
        assertThat(built.exitCode()).isEqualTo(1);
        assertThat(built.err()).contains("Nothing was written").contains(config + ":14");
        assertThat(file).doesNotExist();
        assertThat(run("package", "validate", folder.resolve("none").toString()).exitCode())
                .isEqualTo(2);
    }
}
