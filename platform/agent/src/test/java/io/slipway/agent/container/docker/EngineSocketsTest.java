package io.slipway.agent.container.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With contexts that Docker's client has written. Nothing connects to their engines. */
@Needs(Need.DOCKER)
class EngineSocketsTest {
    @TempDir
    Path home;

    private void context(String arguments) {
        String script = "unset DOCKER_HOST DOCKER_CONTEXT; docker context " + arguments;
        Commands.attempt(List.of("sh", "-c", script), "", Map.of("DOCKER_CONFIG", home + "/.docker"))
                .orFail();
    }

    private Optional<Path> find(String variable, String value) throws IOException {
        return EngineSockets.find(Map.of("HOME", home.toString(), variable, value), home);
    }

    @BeforeEach
    void contexts() throws IOException {
        for (String name : List.of("colima", "rancher")) {
            context("create " + name + " --docker host=unix://" + Files.createFile(home.resolve(name)));
        }
        context("use colima");
    }

    @Test
    void followsTheCurrentContextUntilItHasContainers() throws IOException {
        assertThat(find("DOCKER_CONTEXT", "")).contains(home.resolve("colima"));
        assertThat(find("DOCKER_CONTEXT", "rancher")).contains(home.resolve("rancher"));
        assertThat(find("DOCKER_HOST", "unix://" + home + "/named")).contains(home.resolve("named"));

        String moved =
                Files.move(home.resolve(".docker"), home.resolve("moved")).toString();
        assertThat(find("DOCKER_CONFIG", moved)).contains(home.resolve("colima"));
        Files.writeString(home.resolve("engine-socket"), home + "/used\n");
        assertThat(find("DOCKER_CONFIG", moved)).contains(home.resolve("used"));
    }

    @Test
    void ignoresRemoteStoppedAndBrokenContexts() throws IOException {
        Optional<Path> usual = EngineSockets.find(Map.of(), home);
        context("create remote --docker host=tcp://127.0.0.1:1");
        Files.delete(home.resolve("rancher"));
        for (String name : List.of("remote", "rancher", "unknown", "default")) {
            assertThat(find("DOCKER_CONTEXT", name)).as(name).isEqualTo(usual);
        }
        Files.writeString(home.resolve(".docker/config.json"), "{");
        assertThat(find("DOCKER_CONTEXT", "")).isEqualTo(usual);
    }
}
