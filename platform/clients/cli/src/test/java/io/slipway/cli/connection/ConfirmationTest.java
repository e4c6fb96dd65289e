package io.slipway.cli.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.cli.terminal.Terminal;
import io.slipway.runtime.testing.SimulatedTime;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConfirmationTest {
    private final StringWriter screen = new StringWriter();

    private Confirmation.Answer answer(String typed, boolean terminal) {
        SimulatedTime time = new SimulatedTime();
        PrintWriter writer = new PrintWriter(screen);
        Context context = new Context(
                new Terminal(writer, writer, false, 80),
                new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8)),
                Map.of(),
                time,
                time::advance,
                (uri, tls) -> {
                    throw new AssertionError("nobody is asked but the user");
                });
        return new Confirmation(context, terminal).ask("Remove it?");
    }

    @Test
    void onlyYesConfirms() {
        assertThat(answer("y\n", true)).isEqualTo(Confirmation.Answer.YES);
        assertThat(answer(" Yes \r\n", true)).isEqualTo(Confirmation.Answer.YES);
        assertThat(answer("\n", true)).isEqualTo(Confirmation.Answer.NO);
        assertThat(answer("yikes\n", true)).isEqualTo(Confirmation.Answer.NO);
        assertThat(answer("", true)).as("the input").isEqualTo(Confirmation.Answer.NO);
        assertThat(screen.toString()).startsWith("Remove it? [y/N] ");
    }

    @Test
    void doesNotPromptWithoutATerminal() {
        assertThat(answer("y\n", false)).isEqualTo(Confirmation.Answer.NOBODY_THERE);
        assertThat(screen.toString()).isEmpty();
    }
}
