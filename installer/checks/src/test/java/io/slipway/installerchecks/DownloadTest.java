package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ways of docs/download.md on this machine, from a local web server. */
@Needs({Need.MINISIGN, Need.OPENSSL, Need.CURL})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
class DownloadTest {
    private static final String VERSION = Release.version();
    private static final String ARCHIVE = "slipway-" + VERSION + ".tar.gz";

    /** In the second line of a file that minisign wrote, within the signature itself. */
    private static final int IN_SIGNATURE = 100;

    private static Downloads downloads;

    @TempDir
    Path folder;

    @BeforeAll
    static void publish(@TempDir Path scratch) throws IOException {
        downloads = new Downloads(scratch, "127.0.0.1");
    }

    @AfterAll
    static void stop() {
        downloads.close();
    }

    private Commands.Outcome shell(String commands) {
        return Commands.attempt(
                List.of("sh", "-ec", "cd \"$FOLDER\"\n" + commands),
                "",
                Map.of(
                        "FOLDER", folder.toString(),
                        "URL", downloads.url(),
                        "KEY", downloads.key(),
                        "VERSION", VERSION,
                        "JAVA_HOME", System.getProperty("java.home")));
    }

    private static String install(String key) {
        return "sh " + downloads.file("install.sh") + " --version $VERSION --url $URL --prefix 'my tools' --key " + key;
    }

    @Test
    @Needs(Need.RPM)
    void theScriptInstallsTheCommandWithItsManual() {
        assertThat(shell(install("$KEY")).orFail()).contains("verified: signature and checksum", "my tools/bin:");

        String used = shell("""
                PATH="$PWD/my tools/bin:$PATH"
                slipway version
                slipway help download
                MANWIDTH=200 man --warnings -M "$PWD/my tools/share/man" slipway slipway-install 2>warnings
                bash -c '. "my tools"/share/bash-completion/completions/slipway; complete -p slipway'
                """).orFail();

        assertThat(used).contains("slipway " + VERSION, "install.sh", "slipway install upgrade", "_complete_slipway");
        assertThat(folder.resolve("warnings")).isEmptyFile();
    }

    @Test
    void theScriptRefusesAChangedByteWithMinisignAndWithOpenssl() throws IOException {
        shell(
                        "mkdir bare; for one in sh curl openssl awk sed grep tr tail cut mkdir mktemp rm mv ln tar gzip sha256sum;"
                                + " do ln -s \"$(command -v $one)\" bare; done")
                .orFail();
        String stranger = Downloads.newKey(folder.resolve("stranger"));
        for (String path : List.of("", "PATH=$PWD/bare; ")) {
            String install = path + install("$KEY");
            downloads.withChangedByte("SHA256SUMS", 3, () -> refused(install, "was not signed"));
            downloads.withChangedByte("SHA256SUMS.minisig", IN_SIGNATURE, () -> refused(install, "was not signed"));
            refused(path + install(stranger), "was not signed");
        }
        downloads.withChangedByte(ARCHIVE, 50_000_000, () -> refused(install("$KEY"), "does not have the checksum"));
        refused("VERSION=0.0.1; " + install("$KEY"), "has no slipway-0.0.1.tar.gz, only: " + ARCHIVE);
        refused("URL=$URL/none; " + install("$KEY"), "cannot download");

        assertThat(shell(install("$KEY").replace(" --key $KEY", "")).exitCode()).isEqualTo(2);
        assertThat(shell("PATH=$PWD/bare; " + install("$KEY")).orFail()).contains("verified: signature");
    }

    private void refused(String commands, String cause) {
        Commands.Outcome outcome = shell(commands);
        assertThat(outcome.exitCode()).as(outcome.said()).isEqualTo(1);
        assertThat(outcome.err()).contains(cause);
        assertThat(shell("find . -path './my tools/*' -mindepth 4 -o -path './my tools/bin/*'")
                        .orFail())
                .isEmpty();
    }

    @Test
    void theActionPutsTheCommandOnThePath() throws IOException {
        Path action = Checkout.path(".github/actions/setup-slipway");
        String text = Files.readString(action.resolve("action.yml"));
        String variables = "GITHUB_ACTION_PATH='" + action + "' RUNNER_TEMP=$PWD GITHUB_PATH=$PWD/path\n";

        assertThat(shell(variables + text.substring(text.indexOf("run: |") + 6)).orFail())
                .contains("slipway " + VERSION);
        assertThat(folder.resolve("path")).hasContent(folder + "/slipway/bin");
    }

    /** Nothing was deployed from this folder, so an archive that is accepted leads to that message. */
    @Test
    void anUpgradeTakesOnlyASignedArchiveIfThereIsAKey() throws IOException {
        String upgrade = "printf 'masters: [127.0.0.1]\\nrelease-key: %s\\n' $KEY >cluster.yaml; HOME=$PWD "
                + Release.unpacked().resolve("bin/slipway") + " install upgrade ";
        String signed = upgrade + downloads.file(ARCHIVE);

        downloads.withChangedByte(ARCHIVE, 50_000_000, () -> refused(signed, "is not in"));
        downloads.withChangedByte("SHA256SUMS", 3, () -> refused(signed, "was not signed"));
        downloads.withChangedByte("SHA256SUMS.minisig", IN_SIGNATURE, () -> refused(signed, "was not signed"));
        refused("KEY=" + Downloads.newKey(folder.resolve("stranger")) + "; " + signed, "was not signed");
        refused("ln -s " + downloads.file(ARCHIVE) + " alone.tar.gz; " + upgrade + "alone.tar.gz", "there is no");
        assertThat(shell(signed).err()).contains("verified the signature of " + ARCHIVE, "nothing was deployed");
    }

    /** Debian's rpm installs it into a folder. No system of that family is at hand to run it. */
    @Test
    @Needs({Need.RPM, Need.ROOT})
    void theRpmHasTheFilesOfTheArchive() {
        String rpm = downloads.file("slipway-" + VERSION + "-1.noarch.rpm").toString();

        String said = shell("rpm --root $PWD/root --nodeps --noscripts -i " + rpm + "\n"
                        + "diff -r -x cds root/usr/lib/slipway " + Release.unpacked() + "\n"
                        + "root/usr/bin/slipway version; ls root/usr/share/man/man1\n"
                        + "rpm --root $PWD/root -i --test --force " + rpm + " 2>&1 || true")
                .orFail();

        assertThat(said)
                .contains("slipway " + VERSION, "slipway.1.gz", "java-25-headless or jre-25-headless) is needed");
    }

    @Test
    @LongTest(guards = "distribution")
    void theDemoRunsOutsideOfACheckout() {
        shell(install("$KEY")).orFail();
        String demo = "export SLIPWAY_HOME=$PWD/home SLIPWAY_URL=http://127.0.0.1:" + Ports.free()
                + " SLIPWAY_RESOURCES='cpus:4;mem:10240;disk:30000;" + Ports.forTasks()
                + "'; 'my tools/bin/slipway' demo";
        try {
            assertThat(shell(demo).orFail())
                    .containsPattern("Rows stored +1,000")
                    .contains("Chart:");
        } finally {
            shell(demo + " --stop --yes").orFail();
        }
    }
}
