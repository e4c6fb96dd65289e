package io.slipway.pipeline.timeseries.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventSorterTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 100, 999, 1000, 5000})
    void sortsByTimeAndKeepsTheOrderOfEqualTimes(int mostInMemory) throws IOException {
        var random = new SplittableRandom(mostInMemory);
        var messages = new ArrayList<EventSorter.Message>();
        for (int i = 0; i < 1000; i++) {
            messages.add(new EventSorter.Message(random.nextInt(-50, 50), i, key(i), new byte[] {(byte) i}));
        }
        var sorted = new ArrayList<Long>();
        try (var order = new EventSorter(folder, mostInMemory * (EventSorter.Message.OVERHEAD + 5))) {
            for (EventSorter.Message message : messages) {
                order.add(message);
            }
            EventSorter.Sorted all = order.sorted();
            for (EventSorter.Message next = all.next(); next != null; next = all.next()) {
                assertThat(next.key()).isEqualTo(key(next.number()));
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
