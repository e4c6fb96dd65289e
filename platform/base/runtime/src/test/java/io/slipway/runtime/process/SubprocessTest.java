package io.slipway.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.runtime.text.ShellQuote;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SubprocessTest {
    private static Subprocess shell(String script) {
        return Subprocess.of("sh", "-c", script);
    }

    @Test
    void returnsTheExitCodeAndBothOutputs(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("a"), "ö");
        Subprocess program = shell("cat a -; printf \"$A\" >&2; exit 3")
                .directory(folder)
                .environment(variables -> variables.put("A", "b"));

        assertThat(program.run()).isEqualTo(new Subprocess.Result(3, "ö", "b"));
        assertThat(program.mergeErrors().run()).isEqualTo(new Subprocess.Result(3, "öb", ""));
    }

    @Test
    void moreThanAPipeHoldsPassesInAllDirections() throws IOException {
        String text = "x".repeat(1 << 20);
        String script = "head -c 1048576 /dev/zero >&2; cat";
        var streamed = new ByteArrayOutputStream();

        Subprocess.Result result = shell(script).input(text).run();
        shell(script).input(text).run(output -> output.transferTo(streamed));

        assertThat(result.output()).isEqualTo(text);
        assertThat(result.errors()).hasSize(1 << 20);
        assertThat(streamed.size()).isEqualTo(1 << 20);
        assertThat(shell("cat").input(text).outputLimit(3).run()).isEqualTo(new Subprocess.Result(0, "xxx", ""));
        assertThat(shell("true").input(text).run().ok()).isTrue();
    }

    @Test
    void aTimeoutEndsAProgramThatIgnoresSigtermAndItsChild() throws Exception {
        List<ProcessHandle> started = new ArrayList<>();
        Subprocess program = shell("trap '' TERM; sleep 600 >/dev/null & echo $$ $!; exec >&-; wait")
                .timeout(Duration.ofMillis(50));

        assertThatThrownBy(() -> program.run(output -> {
                    for (String pid : new String(output.readAllBytes(), StandardCharsets.UTF_8).split("\\s+", 0)) {
                        started.add(ProcessHandle.of(Long.parseLong(pid)).orElseThrow());
                    }
                }))
                .isInstanceOf(Subprocess.TimedOutException.class)
                .hasMessageStartingWith("sh has not ended after");

        assertThat(started).hasSize(2);
        for (ProcessHandle process : started) {
            // A zombie has no command, and stays one where the first process of a container reaps none.
            assertThat(Retry.every(Duration.ofMillis(10))
                            .within(Clock.system(), Duration.ofSeconds(30))
                            .await(() -> process.info().command().isEmpty()))
                    .isTrue();
        }
    }

    @Test
    void anInterruptEndsTheWaitAndStaysSet() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> Subprocess.of("sleep", "600").run()).isInstanceOf(InterruptedIOException.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void aShellReadsQuotedWordsBack() throws IOException {
        List<String> words = List.of("a-b=c", "", "it's", "$HOME `id` \\ \"x\"", "a\nb", "*", "~");

        for (String line : List.of(ShellQuote.always(words), ShellQuote.ifNeeded(words))) {
            assertThat(shell("printf '%s|' " + line).run().output()).isEqualTo(String.join("|", words) + "|");
        }
        assertThat(ShellQuote.ifNeeded(words)).startsWith("a-b=c '' ");
    }
}
