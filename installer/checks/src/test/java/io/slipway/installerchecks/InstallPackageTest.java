package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a fresh Debian, a user gets the .deb and the script from a web server, and runs an app without root. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.DEBOOTSTRAP, Need.SSH, Need.MINISIGN})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
class InstallPackageTest {
    private static final String RUN_AN_APP = """
            slipway up --stop-tasks >up.log 2>&1 &
            up=$!
            until grep -q 'is ready' up.log; do kill -0 $up; sleep 0.2; done
            echo '{"id": "/here", "cmd": "sleep 600", "cpus": 0.01, "mem": 16}' | slipway app add -f - --wait
            slipway app list
            curl -fsSL -H "Authorization: Bearer $(slipway auth token)" http://127.0.0.1:7070/docs/download.md
            """;

    @TempDir
    Path folder;

    @Test
    void onDebian12() throws IOException {
        installs(HostSite.shared());
    }

    @Test
    @LongTest(guards = "distribution")
    void onDebian13() throws IOException {
        try (HostSite site = new HostSite(RootFileSystem.DEBIAN_13)) {
            installs(site);
        }
    }

    private void installs(HostSite site) throws IOException {
        TestHost host = site.boot("laptop").get(0);
        try (Downloads downloads = new Downloads(folder, host.address().replaceFirst("\\d+$", "254"))) {
            String set = "set -e; URL=" + downloads.url() + " KEY=" + downloads.key() + "\n";
            String deb = "slipway_" + Release.version() + "_all.deb";
            String reinstall = "sudo dpkg -i " + deb + " 2>&1\n";

            String said = host.ssh(set + "curl -fsSO $URL/" + deb + "; sudo apt-get install -y ./" + deb + "\n"
                            + RUN_AN_APP + "if " + reinstall + "then exit 1; fi; kill $up; wait\n" + reinstall
                            + "ls /usr/share/man/man1")
                    .orFail();

            assertThat(said).contains("1/1", "<h1 id=\"download", "files that would be replaced", "slipway-up.1.gz");
            host.root("mkdir /usr/lib/slipway/cds && touch /usr/lib/slipway/cds/lock && dpkg --purge slipway");
            assertThat(host.root("find /usr -name '*slipway*'")).isEmpty();

            String guide = Checkout.section("docs/download.md", "Install it without root");
            String script = guide.split("```(shell)?\n", -1)[1].replaceAll("(?m)^(URL|KEY)=.*", "");
            assertThat(host.ssh(set + script + "\nslipway version").orFail())
                    .contains("verified: signature and checksum", "slipway " + Release.version());
        }
    }
}
