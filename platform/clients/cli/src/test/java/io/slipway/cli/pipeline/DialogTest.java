package io.slipway.cli.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.Timeseries;
import io.slipway.runtime.time.Clock;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DialogTest {
    private static final Timeseries.Question FORMAT =
            new Timeseries.Question("time-format", "which one?", List.of("M/d/yyyy", "d/M/yyyy"));
    private static final Timeseries.Question ZONE = new Timeseries.Question("zone", "where?", List.of());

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
