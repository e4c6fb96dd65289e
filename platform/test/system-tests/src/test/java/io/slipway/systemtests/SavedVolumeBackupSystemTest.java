package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Locations of backups that releases wrote on {@code slipway up}, with their key. Each has the cluster, and
 * restic's repository with two backups of the volume of {@code /shop/db}. The archives are never replaced.
 */
@Needs({Need.RESTIC, Need.LINUX})
@SystemTest(defaultPorts = true)
class SavedVolumeBackupSystemTest {
    private static final Path SAVED = Checkout.path("platform/test/system-tests/src/test/resources");
    private static final String CONTENT = """
            d 750 empty
            l 777 latest tables/rows
            f 644 note
            d 750 tables
            f 640 tables/rows
            all rows
            """;
    private static final String LIST = """
            cd data/
            find . -mindepth 1 -printf '%y %m %P %l\\n' | sed 's/ $//' | sort -k 3
            seq 20000 | cmp - tables/rows && echo all rows
            cat note
            """;

    @ParameterizedTest
    @ValueSource(strings = {"0.3.0", "0.4.0"})
    void restoresALostVolumeAndThenBacksItUpAgain(String version, @TempDir Path folder) {
        Commands.run("tar", "-xzf", SAVED + "/saved-volume-backup-" + version + ".tar.gz", "-C", folder.toString());
        new TypedCommands(folder, Map.of())
                .run("cd ..; slipway restore $(ls backups/*.backup | head -n 1) --key-file key --home home");
        try (Slipway cluster = Slipway.up(folder.resolve("home"))) {
            TypedCommands shell = cluster.shell(folder);
            String lost = cluster.json("/system/v1/backups/data")
                    .at("/volumes/0/agentId")
                    .asText();
            shell.run("slipway node remove --force --yes " + lost);
            shell.run("slipway backup schedule --to " + folder.resolve("backups") + " --no-volumes");

            assertThat(shell.run("slipway backup volume restore --lost --yes")).contains("Restored /shop/db");
            assertThat(content(cluster)).isEqualTo(CONTENT + "second\n");

            shell.run("slipway backup volume restore /shop/db --snapshot 1 --yes");
            assertThat(content(cluster)).isEqualTo(CONTENT + "first\n");

            shell.run("""
                    slipway app exec /shop/db -- sh -c 'echo third >data/note'
                    slipway backup schedule --volumes
                    slipway app exec /shop/db -- rm -r data/note data/tables
                    slipway backup volume restore /shop/db --yes
                    """);
            assertThat(content(cluster)).isEqualTo(CONTENT + "third\n");
        }
    }

    private static String content(Slipway cluster) {
        cluster.awaitRunning("shop/db", 1, Duration.ofMinutes(2));
        Slipway.Outcome listed = cluster.cli("app", "exec", "/shop/db", "--", "sh", "-ec", LIST);
        assertThat(listed.exitCode()).as(listed.out() + listed.err()).isZero();
        return listed.out();
    }
}
