package io.slipway.agent.container.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.resources.Attributes;
import io.slipway.resources.Value;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineMachineTest {
    @ParameterizedTest
    @CsvSource({".colima/default,lima", ".rd,lima", ".docker/desktop,other", "podman/machine,other"})
    void onlyLimaGetsTheMarkThatChangesVolumes(String folder, String kind) {
        Attributes found = EngineMachine.describe(new Attributes(Map.of()), Path.of("/home/a", folder, "docker.sock"));

        assertThat(found.values()).containsEntry("container-vm", new Value.Text(kind));
    }
}
