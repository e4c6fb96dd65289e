package io.slipway.universe.jenkins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.universe.framework.StateFile;
import io.slipway.universe.jenkins.pool.SavedState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateFormatTest {
    private static final StateFormat.State STATE = new StateFormat.State(
            "f-1",
            "a1b2",
            new SavedState(
                    List.of(
                            new SavedState.SavedAgent(
                                    "slipway-a-1",
                                    "ci",
                                    "a",
                                    Instant.ofEpochSecond(7),
                                    "m-1",
                                    "host",
                                    2,
                                    true,
                                    "idle",
                                    null,
                                    List.of(),
                                    null),
                            new SavedState.SavedAgent(
                                    "slipway-a-2",
                                    "ci",
                                    "a",
                                    Instant.EPOCH,
                                    null,
                                    null,
                                    0,
                                    false,
                                    null,
                                    null,
                                    List.of(),
                                    null)),
                    Map.of("a", new SavedState.Limits(1, 9)),
                    Map.of("shop", new SavedState.Usage(3, 12.5))));

    @TempDir
    Path folder;

    @Test
    void readsWhatWasWritten() {
        StateFile<StateFormat.State> file = StateFormat.file(folder.resolve("data"));
        assertThat(file.read()).isEqualTo(new StateFormat.State(null, null, SavedState.EMPTY));

        file.write(STATE);

        assertThat(StateFormat.file(folder.resolve("data")).read()).isEqualTo(STATE);
    }

    /** {@code state-1.json} was written by the version that had a state file of its own. */
    @Test
    void readsTheFileOfAnEarlierVersion() throws IOException {
        try (InputStream file = StateFormatTest.class.getResourceAsStream("/state-1.json")) {
            Files.copy(Objects.requireNonNull(file), folder.resolve("pool.json"));
        }
        assertThat(StateFormat.file(folder).read()).isEqualTo(STATE);
    }

    @Test
    void failsOnAnUnreadableFileInsteadOfReplacingIt() throws IOException {
        StateFile<StateFormat.State> file = StateFormat.file(folder);
        Files.writeString(folder.resolve("pool.json"), "{\"version\":1,\"agents\":[{");

        assertThatThrownBy(file::read).hasMessageContaining("pool.json").hasMessageContaining("Move it away");
    }
}
