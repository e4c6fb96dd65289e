package io.slipway.agent.container.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerNamesTest {
    @ParameterizedTest
    @CsvSource({"/shop/db, /shop, db:0.0.0.0", "/shop/api.example.com, /shop, ''", "/shop/db, /, ''"})
    void onlyAPlainNameInItsOwnGroupMeansTheContainerItself(String id, String group, String line) throws IOException {
        DockerSettings settings = new DockerSettings(
                Path.of("/socket"),
                Path.of("/state"),
                "agent",
                "host",
                null,
                Duration.ofMinutes(5),
                List.of("192.0.2.1"),
                List.of(),
                new DockerSettings.Limits(true, false, 100, 1024, 1));
        ObjectNode request = Json.object();

        new ContainerNames(settings, Optional.empty(), Map.of("MARATHON_APP_ID", id, "SLIPWAY_GROUP", group))
                .create(request, Json::object);

        assertThat(request.at("/HostConfig/ExtraHosts/0").asText()).isEqualTo(line);
    }
}
