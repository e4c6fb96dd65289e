package io.slipway.agent.container.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.container.ContainerLimits;
import io.slipway.agent.container.ContainerSpec;
import io.slipway.json.Json;
import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.ContainerInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfinedContainerTest {
    @TempDir
    Path work;

    private Path sandbox;
    private ConfinedContainer confined;

    @BeforeEach
    void create() throws IOException {
        work = work.toRealPath();
        sandbox = Files.createDirectories(work.resolve("runs/c1"));
        Path volume = Files.createDirectories(work.resolve("volume"));
        Path secrets = Files.createDirectories(work.resolve("secrets/c1"));
        Files.createSymbolicLink(sandbox.resolve("data"), volume);
        Files.createSymbolicLink(sandbox.resolve("key"), Files.createFile(secrets.resolve("0")));
        Files.createSymbolicLink(sandbox.resolve("fetched"), work);
        confined = new ConfinedContainer(
                new ContainerSpec(
                        new ContainerId("c1"),
                        work,
                        sandbox,
                        List.of(volume, secrets),
                        List.of("true"),
                        Map.of(),
                        null,
                        new ContainerLimits(1, 0)),
                new Confinement("team-shop", 70_000, false));
    }

    private void prepare(String... hostPaths) throws IOException {
        List<ContainerInfo.Mount> mounts = Stream.of(hostPaths)
                .map(path -> new ContainerInfo.Mount("/x", false, new ContainerInfo.Source.HostPath(path)))
                .toList();
        confined.prepare(new ContainerInfo(
                ContainerInfo.Type.DOCKER, "web", false, false, List.of(), null, List.of(), mounts, null));
    }

    @Test
    void mountsOnlyWhatAHostPathSays() throws IOException {
        prepare("data", "key", "new/folder", ".", work + "/new");
        for (String path : List.of("..", "fetched", "fetched/new", "new/../fetched", "data/part", "data/..")) {
            assertThatThrownBy(() -> prepare(path)).as(path).hasMessageContaining("leads out of the sandbox");
        }
        assertThatThrownBy(() -> prepare(sandbox + "/fetched/new")).hasMessageContaining("has a symbolic link");
        List<ContainerInfo.Parameter> bind = List.of(new ContainerInfo.Parameter("v", sandbox + "/fetched:/x"));
        assertThatThrownBy(() -> confined.prepare(new ContainerInfo(
                        ContainerInfo.Type.DOCKER, "web", false, false, bind, null, List.of(), List.of(), null)))
                .hasMessageContaining("has a symbolic link");
    }

    @Test
    void getsCopiesOfCachedFiles() throws IOException {
        Path cached = Files.writeString(work.resolve("cached"), "jar");
        Path linked = Files.createLink(sandbox.resolve("a.jar"), cached);

        prepare();
        Files.writeString(linked, " changed", StandardOpenOption.APPEND);

        assertThat(linked).hasContent("jar changed");
        assertThat(cached).hasContent("jar");
    }

    @Test
    void dropsWhatWasNotAskedFor() {
        ObjectNode request = Json.object().put("User", "team-shop");
        request.withArray("/HostConfig/CapAdd").add("cap_net_raw");

        confined.restrict(request);

        assertThat(request.path("User").asText()).isEqualTo("70000:70000");
        assertThat(request.at("/HostConfig/CapDrop"))
                .extracting(JsonNode::asText)
                .containsExactly("MKNOD");
        assertThat(request.at("/HostConfig/SecurityOpt"))
                .extracting(JsonNode::asText)
                .containsExactly("no-new-privileges");
    }
}
