package io.slipway.agent.container.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class GpusTest {
    @Test
    void aContainerGetsTheLowestNumbersThatNoOtherUses() {
        String others = """
                [{"State":"running","Labels":{"slipway.gpus":"0,2"}},{"State":"exited","Labels":{"slipway.gpus":"1"}},
                 {"State":"created","Labels":{"slipway.gpus":"3"}}]""";
        ObjectNode request = Json.object();
        Gpus.assign(request, 2, Json.parse(others.getBytes(StandardCharsets.UTF_8)));
        assertThat(request.at("/HostConfig/DeviceRequests"))
                .hasToString("[{\"DeviceIDs\":[\"1\",\"4\"],\"Capabilities\":[[\"gpu\"]]}]");
        assertThat(request.at("/Labels/slipway.gpus").asText()).isEqualTo("1,4");
    }
}
