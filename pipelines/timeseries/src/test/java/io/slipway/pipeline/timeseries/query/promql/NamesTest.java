package io.slipway.pipeline.timeseries.query.promql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamesTest {
    @ParameterizedTest
    @CsvSource({
        "site, site",
        "place.city, place_city",
        "2nd floor, _2nd_floor",
        "größe, gr__e",
        "a:b, a_b",
        "__name__, __name__",
        ".name.., U___2e_name_2e__2e_",
        "U__x, U__U____x",
        "\uD83D\uDE00, _"
    })
    void makesLabelsValid(String stored, String shown) {
        Names names = Names.ofLabels(() -> List.of(stored, "_name__"));

        assertThat(names.shown(stored)).isEqualTo(shown).matches("[a-zA-Z_][a-zA-Z0-9_]*");
        assertThat(names.stored(shown)).isEqualTo(stored);
        assertThat(names.stored(stored)).isEqualTo(stored);
    }

    @Test
    void keepsTheColonsOfMetrics() {
        Names names = Names.ofMetrics(() -> List.of("cpu.user:avg_1h"));

        assertThat(names.shown("cpu.user:avg_1h")).isEqualTo("cpu_user:avg_1h");
    }

    @Test
    void neverMakesTwoNamesOne() {
        Names names = Names.ofLabels(() -> List.of("a.b", "a_b", "c.d", "c-d"));

        assertThat(List.of("a.b", "a_b", "c.d", "c-d"))
                .extracting(names::shown)
                .containsExactly("U__a_2e_b", "a_b", "U__c_2e_d", "U__c_2d_d");
        assertThat(names.stored("a_b")).isEqualTo("a_b");
        assertThat(names.stored("U__c_2d_d")).isEqualTo("c-d");
        assertThatThrownBy(() -> names.stored("c_d"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'c-d' or 'c.d'");
    }

    /** The tag would otherwise hide the name of the metric. */
    @Test
    void reservesTheLabelOfTheMetric() {
        Names names = Names.ofLabels(() -> List.of("..name.."));

        assertThat(names.shown("..name..")).isEqualTo("U___2e__2e_name_2e__2e_");
    }

    @Test
    void hasAFormForNamesThatAreNotStored() {
        Names names = Names.ofLabels(() -> List.of("a_b"));

        assertThat(names.shown("x.y")).isEqualTo("x_y");
        assertThat(names.shown("a.b")).isEqualTo("U__a_2e_b");
        assertThat(names.stored("U__x_110000_")).isEqualTo("x_110000_");
    }
}
