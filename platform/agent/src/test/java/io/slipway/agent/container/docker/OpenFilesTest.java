package io.slipway.agent.container.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenFilesTest {
    private final OpenFiles files = new OpenFiles(20_000);
    private final List<String> asked = new ArrayList<>();

    private void launch(long most, String ulimits) throws IOException {
        files.launch(limit -> {
            ObjectNode request = (ObjectNode) Json.parse("{\"HostConfig\":{\"Ulimits\":[" + ulimits + "]}}");
            limit.accept(request);
            asked.add(request.findValuesAsText("Soft").toString());
            if (request.findPath("Soft").asLong() > most) {
                throw new EngineException(400, "error setting rlimit type 7: operation not permitted", null);
            }
            return request;
        });
    }

    @ParameterizedTest
    @CsvSource({"1048576,[1048576][1048576]", "20000,[1048576][20000][20000]", "4096,[1048576][20000][][]"})
    void remembersWhatTheEngineAccepts(long most, String requests) throws IOException {
        launch(most, "");
        launch(most, "");
        assertThat(String.join("", asked)).isEqualTo(requests);
    }

    @Test
    void theLimitOfATaskStaysAndItsRefusalDoesNotLowerTheDefault() throws IOException {
        assertThatThrownBy(() -> launch(1 << 20, "{\"Name\":\"nofile\",\"Soft\":9999999}"))
                .hasMessageContaining("rlimit");
        assertThat(asked).containsOnly("[9999999]");
        launch(1 << 20, "");
        assertThat(asked).endsWith("[1048576]");
    }
}
