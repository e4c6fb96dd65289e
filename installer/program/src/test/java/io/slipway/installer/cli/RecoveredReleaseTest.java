package io.slipway.installer.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.cli.terminal.Terminal;
import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Hosts;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.plan.ReleaseId;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A folder from a backup names an archive that was lost with the installer's machine, or that is too old. */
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

    @TempDir
    private Path folder;

    private final StringWriter said = new StringWriter();
    private ReleaseArchive atHand;
    private InstallerContext context;
    private StateFolder state;
    private Session session;

    @BeforeEach
    void open() throws IOException {
        atHand = ReleaseArchive.pack(FolderMachine.distribution(folder, "one"), folder.resolve("own"));
        ClusterFile file = ClusterFile.read(
                Files.writeString(folder.resolve("cluster.yaml"), "masters: [m1]\narchive: " + atHand.file() + "\n"));
        context = new InstallerContext(
                new Terminal(new PrintWriter(said), new PrintWriter(said)),
                Map.of("HOME", folder.toString()),
                folder,
                Clock.system(),
                Prompts.none(),
                (question, otherwise) -> Optional.empty());
        Inventory inventory = file.inventory(context.terminal(), folder);
        state = file.state(inventory, Clock.system()).locked();
        session = new Session(context, file, inventory, state, new Fleet(NONE, 1));
    }

    @AfterEach
    void close() {
        session.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"archives/slipway-upgraded.tar.gz", "archives/slipway-0.3.0-5c1e0b7a94d2.tar.gz"})
    void thePreflightOfARestoreUsesTheAnnouncedReleaseWithoutSavingIt(String saved) {
        state.write("release", saved);

        ReleaseArchive release = session.restoredRelease();
        new RestoreCommand(context).preflight(session, host -> false);

        assertThat(said.toString()).contains("all hosts get " + atHand.id().id());
        assertThat(session.releases().expected()).isEqualTo(release);
        assertThat(state.read("release")).as("as in a dry run").contains(saved);
    }

    @Test
    void nothingButARestoreWorksOnAClusterThatIsTooOld() {
        state.write("release", "archives/slipway-0.3.0-5c1e0b7a94d2.tar.gz");

        assertThatThrownBy(session::recoveredRelease)
                .hasMessageContainingAll("the cluster runs Slipway 0.3.0", "with the command of 0.4.0");
    }

    @Test
    void noHostGetsAReleaseThatIsTooOld() {
        ReleaseArchive old = new ReleaseArchive(
                folder.resolve("slipway-0.3.0.tar.gz"),
                new ReleaseId("0.3.0-5c1e0b7a94d2", "d1gest", Optional.empty()));

        assertThatThrownBy(() -> session.restoring(old))
                .hasMessageContainingAll("slipway-0.3.0.tar.gz runs Slipway 0.3.0", "Use a newer archive");
    }
}
