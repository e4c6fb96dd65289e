package io.slipway.agent.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputWatchTest {
    @TempDir
    Path work;

    @Test
    void notesOutputWithoutAReaderFromBeforeTheSandboxExistsUntilAfterTheEnd() throws IOException {
        TaskOutputs outputs = new TaskOutputs(new Sandboxes(work), 2, Clock.system());
        TaskOutput output =
                outputs.of("task", work.resolve("sandbox"), Clock.system().now());
        try (OutputWatch watch = new OutputWatch(outputs, Clock.system())) {
            watch.watch(Set.of(output));
            Path file = Files.createDirectory(output.sandbox()).resolve("stdout");
            for (int writes : List.of(1, 1, 2000, 1)) {
                for (int i = 0; i < writes; i++) {
                    Files.writeString(file, "line\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                }
                Await.until("a mark", () -> output.streams().get(0).last().end() == Files.size(file));
            }
            assertThat(output.hasEnded()).isFalse();
            watch.watch(Set.of());
            Await.until("the end", output::hasEnded);
        }
    }
}
