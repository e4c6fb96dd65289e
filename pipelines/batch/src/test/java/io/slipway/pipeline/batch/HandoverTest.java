package io.slipway.pipeline.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandoverTest {
    @ParameterizedTest
    @CsvSource({"0", "1", "1024", "20000"})
    void passesOnAllRowsInOrder(int count) throws IOException {
        List<Integer> rows = IntStream.range(0, count).boxed().toList();
        assertThat(all(Handover.start(
                        taker -> rows.forEach(row -> assertThat(taker.test(row)).isTrue()))))
                .isEqualTo(rows);
    }

    @Test
    void aFailureIsNoEnd() {
        assertThatThrownBy(() -> all(Handover.start(taker -> {
                    throw new NoClassDefFoundError("a library");
                })))
                .hasMessageContaining("a library");
    }

    @Test
    void closingStopsTheSource() throws IOException {
        CompletableFuture<Long> taken = new CompletableFuture<>();
        try (Handover<Integer> rows = Handover.start(taker ->
                taken.complete(Stream.generate(() -> 1).takeWhile(taker).count()))) {
            assertThat(rows.next()).isTrue();
        }
        assertThat(taken.join()).isLessThan(10_000);
    }

    private static List<Integer> all(Handover<Integer> rows) throws IOException {
        List<Integer> all = new ArrayList<>();
        while (rows.next()) {
            all.add(rows.get());
        }
        return all;
    }
}
