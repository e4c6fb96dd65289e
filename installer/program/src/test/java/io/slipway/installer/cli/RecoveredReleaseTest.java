package io.slipway.installer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.cli.terminal.Terminal;
import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Hosts;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.ssh.Prompts;
import io.slipway.installer.state.StateFolder;
import io.slipway.installer.testing.FolderMachine;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A folder from a backup names the archive of an upgrade, which was lost with the installer's machine. */
class RecoveredReleaseTest {
    private static final Hosts NONE = new Hosts() {
        @Override
        public Host open(HostSpec spec) {
            throw new HostException(HostException.Kind.UNREACHABLE, "no SSH connection", "look");
        }

        @Override
        public void close() {
            // nothing to close
        }
    };

    @Test
    void thePreflightUsesTheAnnouncedReleaseWithoutSavingIt(@TempDir Path folder) throws IOException {
        ReleaseArchive atHand = ReleaseArchive.pack(FolderMachine.distribution(folder, "one"), folder.resolve("own"));
        ClusterFile file = ClusterFile.read(
                Files.writeString(folder.resolve("cluster.yaml"), "masters: [m1]\narchive: " + atHand.file() + "\n"));
        StringWriter said = new StringWriter();
        InstallerContext context = new InstallerContext(
                new Terminal(new PrintWriter(said), new PrintWriter(said)),
                Map.of("HOME", folder.toString()),
                folder,
                Clock.system(),
                Prompts.none(),
                (question, otherwise) -> Optional.empty());
        Inventory inventory = file.inventory(context.terminal(), folder);
        try (StateFolder state = file.state(inventory, Clock.system()).locked();
                Fleet fleet = new Fleet(NONE, 1)) {
            state.write("release", "archives/slipway-upgraded.tar.gz");
            Session session = new Session(context, file, inventory, state, fleet);

            ReleaseArchive release = session.recoveredRelease();
            new RestoreCommand(context).preflight(session, host -> false);

            assertThat(said.toString()).contains("all hosts get " + atHand.id().id());
            assertThat(session.releases().expected()).isEqualTo(release);
            assertThat(state.read("release")).as("as in a dry run").contains("archives/slipway-upgraded.tar.gz");
        }
    }
}
