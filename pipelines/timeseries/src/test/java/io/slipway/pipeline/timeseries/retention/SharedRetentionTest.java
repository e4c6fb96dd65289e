package io.slipway.pipeline.timeseries.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.model.Installation;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedRetentionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # own   | other           | also for | days | warns
            *=7d    | ''              | ''       | 0    | true
            *=7d    | mem=1d          | ''       | 0    | true
            *=7d    | cpu=30d         | ''       | 30   | true
            *=7d    | mem=9d, *=1d    | ''       | 7    | false
            *=7d    | *=7d/1h         | ''       | 0    | true
            *=7d/1h | *=7d/1h         | ''       | 7    | false
            *=7d    | cpu=never,*=1d  | ''       | 0    | true
            mem=7d  | *=1d            | ''       | 0    | false
            *=7d    | ''              | other    | 7    | false
            *=7d    | ''              | /third   | 0    | true
            """)
    void removesOnlyWhatAllWouldRemove(String own, String other, String alsoFor, long days, boolean warns) {
        var shared = new SharedRetention(
                RetentionRules.orNone(own), List.of(new Installation("/other", Set.of(), other)), List.of(alsoFor));

        assertThat(shared.of("cpu")
                        .map(rule -> Duration.ofMillis(rule.ageMs()).toDays())
                        .orElse(0L))
                .isEqualTo(days);
        assertThat(shared.warning("timeseries", List.of("cpu")).isPresent()).isEqualTo(warns);
    }
}
