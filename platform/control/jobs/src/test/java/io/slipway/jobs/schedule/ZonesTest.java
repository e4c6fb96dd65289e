package io.slipway.jobs.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZonesTest {
    @Test
    void readsNamesOfTheDatabase() {
        assertThat(ZoneId.getAvailableZoneIds())
                .contains("CET", "EST5EDT")
                .allMatch(id -> Zones.parse(id).getId().equals(id));
        assertThat(Zones.parse("Europe/Berlin")).isEqualTo(ZoneId.of("Europe/Berlin"));
        assertThat(Zones.parse("UTC")).isEqualTo(ZoneId.of("UTC"));
        assertThat(Zones.parse("GMT")).isEqualTo(ZoneId.of("GMT"));
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '~',
            delimiter = '|',
            value = {
                "EST           | 'EST' is an abbreviation, which does not say when clocks change; use a name such as"
                        + " America/New_York",
                "cest          | use a name such as Europe/Berlin",
                "Europe/Berlni | did you mean Europe/Berlin?",
                "+01:00        | use a name such as Europe/Berlin, or UTC",
            })
    void refusesEverythingElse(String zone, String message) {
        assertThatThrownBy(() -> Zones.parse(zone))
                .isInstanceOf(ScheduleException.class)
                .hasMessageContaining(message);
    }

    @Test
    void suggestsOnlyZonesThatExist() {
        for (String name : new String[] {"EST", "MST", "PDT", "HST", "CEST", "BST", "MSK", "IST", "JST", "AEDT"}) {
            assertThatThrownBy(() -> Zones.parse(name)).satisfies(refusal -> {
                String message = String.valueOf(refusal.getMessage());
                String zone = message.substring(message.lastIndexOf(' ') + 1);
                assertThat(Zones.parse(zone).getId()).isEqualTo(zone);
            });
        }
    }
}
