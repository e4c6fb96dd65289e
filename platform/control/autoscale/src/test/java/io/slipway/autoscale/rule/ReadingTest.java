package io.slipway.autoscale.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadingTest {
    private static final Reading.Target CPU = Reading.Target.percent("cpu", 50);

    private static List<Double> values(String text) {
        return text == null
                ? List.of()
                : Stream.of(text.split(" ")).map(Double::valueOf).toList();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "twice the target,                      100 100,     , 0, 0, 0, 2, 4",
        "rounded up,                            60 60,       , 0, 0, 0, 2, 3",
        "at the upper end of the tolerance,     55 55,       , 0, 0, 0, 2, 2",
        "at the lower end of the tolerance,     45 45 45 45 45 45 45 45 45 45, , 0, 0, 0, 10, 10",
        "idle,                                  5 5 5 5,     , 0, 0, 0, 4, 1",
        "missing ones are idle on the way up,   100 100,     , 2, 0, 0, 4, 4",
        "and can turn the direction,            60,          , 3, 0, 0, 4, 4",
        "but not hide a high load,              200 200,     , 1, 0, 0, 3, 8",
        "missing ones are busy on the way down, 5 5 5,       , 1, 0, 0, 4, 3",
        "which is no reason to grow,            40,          , 3, 0, 0, 4, 4",
        "starting ones are not added twice,     100 100,     , 0, 0, 2, 4, 4",
        "nor those that warm up,                100 100,     , 0, 2, 0, 4, 4",
        "those that warm up do their share,     10 10,       , 0, 2, 0, 4, 3",
        "those that wait do not,                10 10,       , 0, 0, 2, 4, 1",
        "doubled instances do not add any,      30 30 30 30, , 0, 0, 0, 2, 2",
        "a broken version does not scale,       50 400,    50, 0, 0, 0, 2, 2",
        "beyond the load of the old one,        100 400,  100, 0, 0, 0, 2, 4"
    })
    void anAverageAsksForInstances(
            String name,
            String measured,
            String outdated,
            int missing,
            int warming,
            int pending,
            int instances,
            int wanted) {
        assertThat(Reading.average(
                                CPU, new Load(values(measured), values(outdated), missing, warming, pending), instances)
                        .wanted())
                .hasValue(wanted);
    }

    @Test
    void theTextHasWhatWasCounted() {
        assertThat(Reading.average(CPU, new Load(values("12.3456 12.3456"), List.of(), 1, 2, 3), 8)
                        .text())
                .isEqualTo("12.3 % on 2 instances, 1 without data, 2 warming up, 3 not ready, target 50 %");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 10, 3, 0",
        "1, 1e12, 0, 1",
        "105, 10, 10, 10",
        "111, 10, 10, 12",
        "2.1, 0.3, 1, 7",
        "1e300, 1, 1, 2147483647"
    })
    void aTotalIsShared(double total, double perInstance, int instances, int wanted) {
        assertThat(Reading.total("prometheus", total, perInstance, instances).wanted())
                .hasValue(wanted);
    }

    @Test
    void lagAsksForNoMoreConsumersThanPartitions() {
        assertThat(Reading.lag(250, 6, 100, 1).wanted()).hasValue(3);
        assertThat(Reading.lag(5000, 6, 100, 1))
                .isEqualTo(new Reading(
                        "kafka",
                        OptionalInt.of(6),
                        "lag 5000 in all, 100 for each instance, but the topic has only 6 partitions"));
    }
}
