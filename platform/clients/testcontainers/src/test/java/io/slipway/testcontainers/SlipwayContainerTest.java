package io.slipway.testcontainers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SlipwayContainerTest {
    @TempDir
    Path folder;

    @Test
    void onlyAnEngineOnAnotherMachinePublishesPortsToTheNetwork() {
        ExposedPort api = ExposedPort.tcp(7070);
        Ports all = new Ports(api, Ports.Binding.empty());

        assertThat(SlipwayContainer.reachableAt("localhost", all).getBindings().get(api))
                .containsExactly(Ports.Binding.bindIp("127.0.0.1"));
        assertThat(SlipwayContainer.reachableAt("docker", all).getBindings().get(api))
                .containsExactly(Ports.Binding.empty());
    }

    @Test
    void aFolderWithoutAReleaseIsNamed() {
        assertThatThrownBy(() -> new Distribution(folder)).hasMessageStartingWith(folder + " has no bin/slipway.");
    }

    @Test
    void theJavaRuntimeOfTheLaptopStaysOutside() throws IOException {
        Files.createFile(Files.createDirectory(folder.resolve("bin")).resolve("slipway"));
        Files.createDirectory(folder.resolve("jre"));

        assertThat(new Distribution(folder).portableParts()).containsExactly(folder.resolve("bin"));
    }
}
