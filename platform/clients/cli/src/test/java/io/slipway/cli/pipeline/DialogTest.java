package io.slipway.cli.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.json.Json;
import io.slipway.runtime.time.Clock;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DialogTest {
    private static final Json FORMAT =
            Json.parse("{\"option\":\"time-format\",\"text\":\"which one?\",\"choices\":[\"M/d/yyyy\",\"d/M/yyyy\"]}");
    private static final Json ZONE = Json.parse("{\"option\":\"zone\",\"text\":\"where?\",\"choices\":[]}");

    private final StringWriter err = new StringWriter();

    private Dialog typing(String input) {
        return new Dialog(
                new Context(
                        new Terminal(new PrintWriter(new StringWriter()), new PrintWriter(err)),
                        new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                        Map.of(),
                        Clock.system(),
                        pause -> {},
                        (uri, tls) -> {
                            throw new AssertionError("no connection is needed");
                        }),
                true);
    }

    @Test
    void acceptsAChoiceByItsNumberOrText() {
        assertThat(typing("2\n").answer(FORMAT)).isEqualTo("d/M/yyyy");
        assertThat(typing("\nyyyy-d-M\n").answer(FORMAT)).isEqualTo("yyyy-d-M");
        assertThat(err.toString()).contains("which one?", "  1  M/d/yyyy", "  2  d/M/yyyy", "--time-format: ");
    }

    @Test
    void proposesTheZoneOfThisComputer() {
        assertThat(typing("\n").answer(ZONE)).isEqualTo(ZoneId.systemDefault().getId());
        assertThat(typing("Asia/Tokyo\n").answer(ZONE)).isEqualTo("Asia/Tokyo");
    }
}
