package io.slipway.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Part;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TimesTest {
    private static TestClass test(String name, Part part) {
        return new TestClass(
                "m", name, part, "m", Map.of(Tier.CI, 1, Tier.LONG, 1), List.of(), Set.of(), List.of(), Set.of());
    }

    private static Timing took(String name, int seconds) {
        return new Timing(name, Tier.CI, Duration.ofSeconds(seconds), Duration.ofSeconds(seconds / 2));
    }

    @Test
    void measuredTimesReplaceRecordedOnes(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("times.txt");
        new Times(Map.of("p.Ui ci", 240, "p.Ui long", 50, "p.Gone ci", 60, "p.Json ci", 9))
                .with(
                        List.of(took("io.slipway.p.Ui", 81), took("p.Json", 1)),
                        List.of(test("io.slipway.p.Ui", Part.SYSTEM), test("p.Json", Part.UNIT)))
                .write(file);

        Times times = Times.read(file);
        assertThat(times.seconds()).isEqualTo(Map.of("p.Ui ci", 81, "p.Ui long", 50));
        assertThat(times.of("io.slipway.p.Ui", Tier.CI, true)).isEqualTo(81);
    }

    @Test
    void aRunEndsWithItsSlowestClassesAndItsShareOfTheBudget() {
        Spending spending =
                new Spending(List.of(took("p.A", 4), took("p.B", 90)), Duration.ofSeconds(605), Duration.ofMinutes(5));

        assertThat(spending.slowestClasses())
                .containsExactly("Slowest classes:", "    90 s    45 CPU s  ci    B", "     4 s     2 CPU s  ci    A");
        assertThat(spending.shareOf(Tier.QUICK))
                .isEqualTo(
                        "Budget: the run took 10:05 of 8 minutes (126 %). The tests took 300 of 600 CPU seconds (50 %).");
    }
}
