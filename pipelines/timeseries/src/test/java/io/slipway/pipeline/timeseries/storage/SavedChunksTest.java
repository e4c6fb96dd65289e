package io.slipway.pipeline.timeseries.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Deletion;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Summary;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.storage.index.SeriesFilter;
import io.slipway.pipeline.timeseries.storage.tables.Place;
import io.slipway.pipeline.timeseries.storage.tables.Versions;
import io.slipway.pipeline.timeseries.storage.wal.LogEntries;
import io.slipway.pipeline.timeseries.storage.wal.SharedEntries;
import io.slipway.testing.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Entries of the logs as releases have written them. Never replaced. */
class SavedChunksTest {
    private static final Path SAVED = Checkout.path("pipelines/timeseries/src/test/resources/saved/chunks-0.3.0.txt");

    @Test
    void readsEveryKindOfValueSummaryAndDeletion() throws IOException {
        List<Chunk> chunks = new ArrayList<>();
        List<Deletion> deletions = new ArrayList<>();
        for (String line : Files.readAllLines(SAVED)) {
            LogEntries.read(
                    Base64.getDecoder().decode(line), new SeriesFilter(Selection.ALL), chunks::add, deletions::add);
        }

        assertThat(chunks).extracting(Chunk::series).containsExactly("kind=event", "site=Süd");
        Points events = chunks.get(0).points();
        assertThat(IntStream.range(0, events.size())
                        .mapToObj(i -> events.time(i) + " " + events.detail(i) + " " + events.value(i) + " "
                                + events.version(i)))
                .containsExactly("5 id=1 9223372036854775807 7", "5 id=2 0.30000000000000004 3");
        List<Summary> stored = new ArrayList<>();
        chunks.get(1).summarize(atMs -> Long.MAX_VALUE, stored::add);
        assertThat(stored)
                .containsExactly(
                        Summary.of(0, 0), new Summary(1000, 199_000, 199, -4975, -49.75, -0.25, -0.25, -49.75));
        assertThat(chunks.get(1).points().summary(1, 200)).isEqualTo(stored.get(1));
        assertThat(deletions).containsExactly(Deletion.between("a=b", -9, -1), Deletion.of("a=b", -5, "id=1", 7));
    }

    @Test
    void readsThePointsNoticesAndCheckpointsOfTheSharedLog() throws IOException {
        List<byte[]> entries = Files.readAllLines(SAVED.resolveSibling("shared-log-0.4.0.txt")).stream()
                .map(Base64.getDecoder()::decode)
                .toList();
        List<String> read = new ArrayList<>();

        SharedEntries.read(entries.get(0), new SharedEntries.Reader() {
            private final List<String> texts = new ArrayList<>();

            @Override
            public int series(byte[] bytes, int from, int to) {
                texts.add(new String(bytes, from, to - from, StandardCharsets.UTF_8));
                return texts.size() - 1;
            }

            @Override
            public void point(Track track, int series, long atMs, boolean whole, long bits) {
                read.add(track.metric() + " " + track.ends() + " " + texts.get(series) + " " + atMs + " "
                        + Value.ofBits(whole, bits));
            }

            @Override
            public void notice(Track track, boolean lasting) {
                read.add(track.metric() + " " + lasting);
            }
        });

        assertThat(read)
                .containsExactly(
                        "wärme false site=Süd 5 9223372036854775807",
                        "wärme false site=Nord -5 0.30000000000000004",
                        "wärme true site=Süd 6 0",
                        "n".repeat(100) + " true");
        assertThat(SharedEntries.readCheckpoint(entries.get(1)))
                .isEqualTo(Map.of(new Place(Track.endsOf("wärme"), Bucket.of(-5)), new Versions(7, 9)));
    }
}
