package io.slipway.universe.kafka.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.universe.kafka.quorum.QuorumState.Stage;
import io.slipway.universe.kafka.quorum.StartRule.Peer;
import io.slipway.universe.kafka.quorum.StartRule.Storage;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryTest {
    private static final PrintStream SILENT = new PrintStream(OutputStream.nullOutputStream());
    private static final List<Voter> TWO = List.of(new Voter(0, "a", 1), new Voter(1, "b", 1));

    @TempDir
    Path data;

    private QuorumFile withData(List<Voter> controllers) throws IOException {
        Files.writeString(Files.createDirectories(data.resolve("logs")).resolve("meta.properties"), "old");
        QuorumFile file = new QuorumFile(data);
        file.write(new QuorumFile.Content(Stage.DYNAMIC, Storage.KEEP, true, controllers));
        return file;
    }

    @Test
    void onlyALaterHistorySetsTheDataAside() throws IOException {
        QuorumFile file = withData(TWO);
        History history = new History(data);
        history.set(5);
        history.follow(5, SILENT);
        history.follow(0, SILENT);
        assertThat(file.state()).isEqualTo(new QuorumState(Stage.DYNAMIC, TWO, 5));

        history.follow(6, SILENT);
        assertThat(file.state()).isEqualTo(new QuorumState(Stage.EMPTY, List.of(), 6));
        assertThat(data.resolve("replaced/6/logs/meta.properties")).hasContent("old");
    }

    @Test
    void aNodeThatHasFollowedJoinsNoneThatHasNot() {
        Peer behind = new Peer(2, Optional.of(new QuorumState(Stage.DYNAMIC, TWO, 0)));
        QuorumState own = new QuorumState(Stage.EMPTY, List.of(), 6);

        assertThat(StartRule.decide(1, own, 3, Map.of(), List.of(new Peer(0, Optional.empty()), behind)))
                .isInstanceOf(StartRule.Waits.class);
    }

    @Test
    void theFilesOfOneOfSeveralNodesBeginNoHistory() throws IOException {
        QuorumStart start =
                new QuorumStart(new QuorumNode("/kafka", 0, "a", 1, 3), data, any -> OptionalInt.empty(), SILENT);
        QuorumFile file = withData(TWO);
        assertThatThrownBy(() -> start.restored(false, Instant.ofEpochMilli(7)))
                .hasMessageContaining("one of several nodes");
        assertThat(file.state().history()).isZero();

        withData(TWO.subList(0, 1));
        start.restored(false, Instant.ofEpochMilli(7));
        assertThat(file.state().history()).isEqualTo(7);
    }
}
