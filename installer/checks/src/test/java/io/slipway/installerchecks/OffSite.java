package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What survives the loss of all hosts: a copy of the backup location, and the key. */
record OffSite(Path folder) {
    /** Where the hosts write backups. */
    static final String LOCATION = "/var/backups/slipway";

    String key() {
        return folder.resolve("backup.key").toString();
    }

    /** Schedules backups, takes one, and copies the location from the only master. Returns what the installer said. */
    String backUp(Installer installer, TestHost master) {
        Commands.Outcome outcome = installer.run("backup", "--to", LOCATION, "--key-file", key());
        outcome.orFail();
        String archive = master.root("tar -C " + LOCATION + " -c . | base64");
        Commands.attempt(
                        List.of("sh", "-c", "mkdir -p \"$0\" && base64 -d | tar -C \"$0\" -x", copy()),
                        archive,
                        Map.of())
                .orFail();
        return outcome.said();
    }

    private String copy() {
        return folder.resolve("location").toString();
    }

    /** Runs a verb that reads the copy, and returns what the installer said. */
    String recover(Installer installer, String verb, String... options) {
        Commands.Outcome outcome =
                installer.run(Stream.concat(Stream.of(verb, "--from", copy(), "--key-file", key()), Stream.of(options))
                        .toArray(String[]::new));
        assertThat(outcome.exitCode()).as(outcome.said()).isZero();
        return outcome.said();
    }
}
