package io.slipway.agent.container.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.agent.logs.Line;
import io.slipway.agent.logs.StreamReader;
import io.slipway.agent.logs.TaskOutput;
import io.slipway.agent.logs.TaskOutputs;
import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.runtime.time.Clock;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerOutputTest {
    @TempDir
    Path sandbox;

    @TempDir
    Path records;

    private TaskOutput task() {
        return new TaskOutputs(new Sandboxes(records), 2, Clock.system()).of("task", sandbox, Instant.EPOCH);
    }

    private ContainerOutput output(long logBytes) throws IOException {
        return new ContainerOutput(
                task(), new DockerSettings.Limits(true, false, 1, logBytes, 2), new ContainerRecords(records));
    }

    /** Each piece is the stream, the seconds and the text. */
    private static byte[] frames(String... pieces) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        for (String piece : pieces) {
            String[] parts = piece.split(" ", 3);
            byte[] text = ("2026-01-01T00:00:" + parts[1] + "Z " + parts[2]).getBytes(StandardCharsets.UTF_8);
            out.writeInt(Integer.parseInt(parts[0]) << 24);
            out.writeInt(text.length);
            out.write(text);
        }
        return bytes.toByteArray();
    }

    private static void copy(ContainerOutput output, byte[] bytes) throws IOException {
        output.copy(new Frames(new ByteArrayInputStream(bytes), false));
    }

    @Test
    void theNextAgentProcessContinuesWithoutRepeatingOrLosingALine() throws IOException {
        copy(output(1024), frames("1 05.1 a\n", "2 05.3 e\n", "1 05.2 b\n", "1 05.2 b\n"));
        ContainerOutput next = output(1024);
        assertThat(next.since()).isEqualTo(Instant.parse("2026-01-01T00:00:04Z").getEpochSecond());
        copy(next, frames("1 05.1 a\n", "2 05.3 e\n", "1 05.2 b\n", "1 05.2 b\n", "1 05.2 b\n", "2 06 f\n"));
        assertThat(Files.readString(sandbox.resolve("stdout"))).isEqualTo("a\nb\nb\nb\n");
        assertThat(Files.readString(sandbox.resolve("stderr"))).isEqualTo("e\nf\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "o", "one\n", "one\ntw", "one\ntwo\n"})
    void repeatsNothingThatAnAgentWroteJustBeforeItsEnd(String written) throws IOException {
        output(1024).create();
        Files.writeString(sandbox.resolve("stdout"), written);

        copy(output(1024), frames("1 01 one\n", "2 01 e\n"));
        copy(output(1024), frames("1 01 one\n", "2 01 e\n", "1 02 two\n", "1 03 two\n"));

        assertThat(Files.readString(sandbox.resolve("stdout"))).isEqualTo("one\ntwo\ntwo\n");
    }

    @Test
    void textThatTheTaskWroteToTheFileHidesNoOutput() throws IOException {
        output(1024).create();
        Files.writeString(sandbox.resolve("stdout"), "own\n");

        copy(output(1024), frames("1 01 one\n", "1 02 own\n"));

        assertThat(Files.readString(sandbox.resolve("stdout"))).isEqualTo("own\none\nown\n");
    }

    @Test
    void aPieceThatIsCutOffComesAgain() throws IOException {
        ContainerOutput output = output(1024);
        byte[] whole = frames("1 01 first\n", "1 02 second\n");
        assertThatThrownBy(() -> copy(output, Arrays.copyOf(whole, whole.length - 3)))
                .isInstanceOf(EOFException.class);
        copy(output, whole);
        assertThat(Files.readString(sandbox.resolve("stdout"))).isEqualTo("first\nsecond\n");
    }

    @Test
    void keepsLinesAfterTheClockWasSetBack() throws IOException {
        copy(output(1024), frames("1 30 before\n", "1 10 after\n"));
        assertThat(Files.readString(sandbox.resolve("stdout"))).isEqualTo("before\nafter\n");
    }

    @Test
    void linesHaveTheTimesOfTheEngineHoweverLateTheyAreCopied() throws IOException {
        copy(output(8), frames("1 01 one\n", "1 02.5 two\n"));
        copy(output(8), frames("1 02.5 two\n", "1 03 three\n", "1 04 four\n"));
        List<String> lines = new ArrayList<>();
        try (StreamReader reader = task().streams().get(0).read(true)) {
            for (Line line : reader.after(0)) {
                lines.add(reader.timeAt(line.end()).time().toString().substring(17) + " " + line.text());
            }
        }
        assertThat(lines).containsExactly("01Z one", "02.500Z two", "03Z three", "04Z four");
    }

    @Test
    void rotatesAtTheExactSize() throws IOException {
        copy(output(4), frames("1 01 0123456789abcd"));
        assertThat(sandbox.resolve("stdout")).hasContent("cd");
        assertThat(sandbox.resolve("stdout.1")).hasContent("89ab");
        assertThat(sandbox.resolve("stdout.2")).hasContent("4567");
        assertThat(sandbox.resolve("stdout.3")).doesNotExist();
    }

    @Test
    void doesNotWriteThroughALink() throws IOException {
        Path other = Files.writeString(records.resolve("other"), "untouched");
        Files.createSymbolicLink(sandbox.resolve("stdout"), other);
        copy(output(1024), frames("1 01 text"));
        assertThat(other).hasContent("untouched");
        assertThat(sandbox.resolve("stdout")).hasContent("text");
    }

    @Test
    void readsTheLinesOfATerminal() throws IOException {
        byte[] lines = "2026-01-01T00:00:01Z a\r\n2026-01-01T01:00:02+01:00 b".getBytes(StandardCharsets.UTF_8);
        output(1024).copy(new Frames(new ByteArrayInputStream(lines), true));
        assertThat(Files.readString(sandbox.resolve("stdout"))).isEqualTo("a\r\nb");
    }
}
