package io.slipway.runtime.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserHomeTest {
    @Test
    void followsTheVariable() {
        assertThat(UserHome.of(Map.of("HOME", "/elsewhere")).cluster()).isEqualTo(Path.of("/elsewhere/.slipway"));
        assertThat(UserHome.of(Map.of("HOME", "")).folder()).isEqualTo(Path.of(System.getProperty("user.home")));
    }

    @Test
    void namesTheClusterOfTheAccountBeforeANewOneStarts(@TempDir Path folder) throws IOException {
        UserHome home = new UserHome(folder.resolve("set"), folder.resolve("account"));
        assertThat(home.otherCluster()).isEmpty();

        Files.createDirectories(folder.resolve("account/.slipway/logs"));
        Files.createDirectories(folder.resolve("set/.slipway/cache"));
        assertThat(home.otherCluster().orElseThrow()).endsWith("--home " + folder.resolve("account/.slipway"));

        Files.createDirectories(folder.resolve("set/.slipway/logs"));
        assertThat(home.otherCluster()).isEmpty();
    }
}
