package io.slipway.agent.container.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.container.Container;
import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.Exec;
import io.slipway.testing.Await;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes with a terminal of their own. */
@Needs(Need.LINUX)
class TerminalTest {
    private final StringBuffer seen = new StringBuffer();
    private ContainerFixture fixture;

    @BeforeEach
    void open(@TempDir Path work) throws IOException {
        fixture = new ContainerFixture(work, false, 1 << 20);
    }

    @AfterEach
    void close() throws Exception {
        fixture.close();
    }

    private ContainerSpec inTerminal(String text) throws IOException {
        ContainerSpec plain = fixture.shell(text);
        return new ContainerSpec(
                plain.id(),
                plain.records(),
                plain.sandbox(),
                List.of(),
                plain.command(),
                plain.environment(),
                null,
                plain.limits(),
                Set.of(),
                null,
                true,
                null,
                null);
    }

    private Thread attach(Container container, int rows, String keys) {
        return Exec.copying(() -> container.attach(
                (bytes, sizes) -> {
                    sizes.accept(new Exec.Terminal(rows, 90));
                    bytes.accept(keys.getBytes(StandardCharsets.UTF_8));
                },
                (error, bytes) -> seen.append(new String(bytes, StandardCharsets.UTF_8))));
    }

    @Test
    void clientsComeAndGoAlsoAfterARestartOfTheAgent() throws Exception {
        ContainerSpec spec = inTerminal(
                "echo earlier $(stty size); while read -r word; do echo got $word $(stty size) >&2; [ $word != end ] || exit 6; done");
        Container first = fixture.launch(spec);
        fixture.printed(spec, "earlier 24 80");
        Thread client = attach(first, 30, "one\n");
        Await.until("the answer", () -> seen.indexOf("got one 30 90") >= 0);
        client.interrupt();
        client.join();

        fixture.restart();
        Container recovered = Await.get(fixture.containers.recover(spec)).orElseThrow();
        fixture.launched.set(0, recovered);
        assertThat(recovered.hasTerminal()).isTrue();
        attach(recovered, 31, "end\n").join();

        assertThat(seen.toString()).contains("got end 31 90").doesNotContain("earlier");
        assertThat(Await.get(recovered.exited()).code()).isEqualTo(6);
    }

    @Test
    void theTaskHasItsWholeGrace() throws Exception {
        // 'script' would kill it two seconds after a signal to itself.
        ContainerSpec spec = inTerminal("trap 'sleep 3; exit 5' TERM; echo up; while :; do sleep 0.1; done");
        Container container = fixture.launch(spec);
        fixture.printed(spec, "up");

        container.stop(Duration.ofMinutes(1));

        assertThat(Await.get(container.exited()).code()).isEqualTo(5);
    }

    @Test
    void otherTasksHaveNone() throws Exception {
        assertThat(fixture.launch(fixture.shell("sleep 100")).hasTerminal()).isFalse();
    }
}
