package io.slipway.pipeline.timeseries.ingest.files.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventSorterTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(ints = {1, 500, 7000, 68_000, 1_000_000})
    void sortsByTimeAndKeepsTheOrderOfEqualTimes(int memoryBytes) throws IOException {
        var random = new SplittableRandom(memoryBytes);
        check(memoryBytes, i -> random.nextInt(-50, 50), i -> 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {7000, 1_000_000})
    void sortsInputThatIsNearlySortedOrReversed(int memoryBytes) throws IOException {
        check(memoryBytes, i -> i / 3, i -> 1);
        check(memoryBytes, i -> i == 999 ? 0 : i, i -> 1);
        check(memoryBytes, i -> -i / 3, i -> 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {500_000, 100_000_000})
    void keepsTheContentOfEmptyAndHugeMessages(int memoryBytes) throws IOException {
        check(memoryBytes, i -> i % 7, i -> i % 400 == 1 ? 1_000_000 : i * 5);
    }

    @Test
    void failsIfATemporaryFileWasEmptied() throws IOException {
        try (var order = new EventSorter(folder, 1)) {
            order.add(new EventSorter.Message(1, 1, key(1), new byte[10]));
            try (Stream<Path> files = Files.list(folder)) {
                Files.write(files.findFirst().orElseThrow(), new byte[0]);
            }

            assertThatThrownBy(order::sorted).hasMessageContainingAll(folder.toString(), "was truncated");
        }
    }

    private void check(int memoryBytes, IntUnaryOperator time, IntUnaryOperator size) throws IOException {
        var messages = new ArrayList<EventSorter.Message>();
        for (int i = 0; i < 1000; i++) {
            byte[] content = new byte[size.applyAsInt(i)];
            new SplittableRandom(i).nextBytes(content);
            messages.add(new EventSorter.Message(time.applyAsInt(i), i, key(i), content));
        }
        var sorted = new ArrayList<Long>();
        try (var order = new EventSorter(folder, memoryBytes)) {
            for (EventSorter.Message message : messages) {
                order.add(message);
            }
            EventSorter.Sorted all = order.sorted();
            for (EventSorter.Message next = all.next(); next != null; next = all.next()) {
                EventSorter.Message added = messages.get((int) next.number());
                assertThat(next.atMs()).isEqualTo(added.atMs());
                assertThat(next.key()).isEqualTo(added.key());
                assertThat(next.bytes()).isEqualTo(added.bytes());
                sorted.add(next.number());
            }
        }

        List<Long> expected = messages.stream()
                .sorted(Comparator.comparingLong(EventSorter.Message::atMs))
                .map(EventSorter.Message::number)
                .toList();
        assertThat(sorted).isEqualTo(expected);
        try (Stream<Path> left = Files.list(folder)) {
            assertThat(left).isEmpty();
        }
    }

    private static byte[] key(long number) {
        return ("k" + number).getBytes(StandardCharsets.UTF_8);
    }
}
