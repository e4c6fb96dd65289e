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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A location of backups that release 0.3.0 wrote on {@code slipway up}, with their key. It has the cluster, and
 * restic's repository with two backups of the volume of {@code /shop/db}. The archive is never replaced.
 */
@Needs({Need.RESTIC, Need.LINUX})
@SystemTest(defaultPorts = true)
class SavedVolumeBackupSystemTest {
    private static final Path SAVED =
            Checkout.path("platform/test/system-tests/src/test/resources/saved-volume-backup-0.3.0.tar.gz");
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

    @Test
    void restoresALostVolumeAndThenBacksItUpAgain(@TempDir Path folder) {
        Commands.run("tar", "-xzf", SAVED.toString(), "-C", folder.toString());
        new TypedCommands(folder, Map.of())
                .run("cd ..; slipway restore $(ls backups/*.backup | head -n 1) --key-file key --home home");
        try (Slipway cluster = Slipway.up(folder.resolve("home"))) {
            TypedCommands shell = cluster.shell(folder);
            String lost = cluster.json("/system/v1/backups/data")
                    .at("/volumes/0/agentId")
                    .asText();
            shell.run("slipway node remove --force --yes " + lost);
            shell.run("slipway backup schedule --to " + folder.resolve("backups") + " --no-volumes");

            assertThat(shell.run("slipway volume recover --lost --yes")).contains("Restored /shop/db");
            assertThat(content(cluster)).isEqualTo(CONTENT + "second\n");

            shell.run("slipway volume recover /shop/db --snapshot 1 --yes");
            assertThat(content(cluster)).isEqualTo(CONTENT + "first\n");

            shell.run("""
                    slipway app exec /shop/db -- sh -c 'echo third >data/note'
                    slipway backup schedule --volumes
                    slipway app exec /shop/db -- rm -r data/note data/tables
                    slipway volume recover /shop/db --yes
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
