package io.slipway.installer.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.installer.plan.ReleaseId;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.state.StateException;
import io.slipway.installer.state.StateFolder;
import io.slipway.runtime.time.Clock;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades and rollbacks. The installer can be killed and started again after each call, so nothing is kept in memory.
 */
class ReleasesTest {
    @TempDir
    private Path folder;

    private StateFolder state;
    private String offered = "one";

    @BeforeEach
    void lock() {
        state = StateFolder.of(folder.resolve("cluster.yaml"), "plant", Clock.system())
                .locked();
    }

    @AfterEach
    void unlock() {
        state.close();
    }

    private ReleaseArchive archive(String name) {
        return archive(state.path().resolve(name));
    }

    private static ReleaseArchive archive(Path file) {
        return new ReleaseArchive(file, new ReleaseId(file.toString(), "d1gest", Optional.empty()));
    }

    private Releases releases() {
        return new Releases(state, ReleasesTest::archive, () -> archive(offered));
    }

    @Test
    void keepsTheDeployedRelease() {
        assertThat(releases().expected()).isEqualTo(archive("one"));
        offered = "two";
        assertThat(releases().expected())
                .as("reading alone does not change the release")
                .isEqualTo(archive("two"));
        releases().deploying(archive(offered));
        offered = "three";
        releases().deploying(archive(offered));
        assertThat(releases().expected())
                .as("the installed release counts, not the latest build")
                .isEqualTo(archive("two"));
    }

    @Test
    void repeatsAnInterruptedRollback() {
        releases().deploying(archive(offered));
        assertThat(releases().currentName()).isEqualTo("one");
        releases().upgrade(archive("two"));
        releases().completed();
        assertThat(releases().rollback()).isEqualTo(archive("one"));
        assertThat(releases().rollback()).as("repeated after an interruption").isEqualTo(archive("one"));
        assertThat(releases().expected()).isEqualTo(archive("one"));
    }

    @Test
    void upgradeReplacesAnInterruptedRollback() {
        releases().deploying(archive(offered));
        releases().upgrade(archive("two"));
        releases().rollback();
        releases().upgrade(archive("three"));
        releases().completed();
        releases().upgrade(archive("four"));
        assertThat(releases().rollback()).isEqualTo(archive("three"));
    }

    @Test
    void deploymentReplacesAnInterruptedRollback() {
        releases().deploying(archive(offered));
        releases().upgrade(archive("two"));
        releases().rollback();
        releases().completed();
        assertThat(releases().rollback()).isEqualTo(archive("two"));
    }

    @Test
    void keepsTheCurrentAndThePreviousRelease() {
        assertThat(releases().files()).isEmpty();
        releases().deploying(archive(offered));
        assertThat(releases().files()).containsExactly(state.path().resolve("one"));
        releases().upgrade(archive("two"));
        releases().mastersUpgraded();
        releases().upgrade(archive("three"));
        assertThat(releases().files())
                .containsExactly(state.path().resolve("three"), state.path().resolve("two"));
    }

    @Test
    void rollbackSkipsAFailedUpgrade() {
        releases().deploying(archive(offered));
        releases().upgrade(archive("broken"));
        releases().upgrade(archive("mended"));
        assertThat(releases().files()).contains(state.path().resolve("one"));
        assertThat(releases().rollback()).isEqualTo(archive("one"));
    }

    @Test
    void reportsAMissingRelease() {
        assertThatThrownBy(() -> releases().upgrade(archive("two")))
                .isInstanceOf(StateException.class)
                .hasMessageContaining("nothing was deployed");
        releases().deploying(archive(offered));
        assertThatThrownBy(() -> releases().rollback())
                .isInstanceOf(StateException.class)
                .hasMessageContaining("there was no upgrade");
    }
}
