package io.slipway.universe.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeseriesPackageTest {
    private static JsonNode app(String options) throws IOException {
        JsonNode apps = PackageSource.named("timeseries").render(options).path("apps");
        assertThat(apps).hasSize(1);
        return apps.get(0);
    }

    @Test
    void getsTheMappingAndTheRetentionOnlyIfTheyAreSet() throws IOException {
        assertThat(app(null).path("env").fieldNames()).toIterable().doesNotContain("MAPPING", "RETENTION");

        JsonNode env = app("{'kafka':{'mapping':'--time at --metric power'},'retention':{'rules':'cpu.*=30d/1h,*=2y'}}")
                .path("env");

        assertThat(env.path("MAPPING").asText()).isEqualTo("--time at --metric power");
        assertThat(env.path("RETENTION").asText()).isEqualTo("cpu.*=30d/1h,*=2y");
    }

    @Test
    void waitsForCassandraButNotForKafka() throws IOException {
        assertThat(app(null).at("/labels/SLIPWAY_NEEDS_APPS").asText()).isEqualTo("/cassandra");
        assertThat(app(null).path("cmd").asText()).doesNotContain("kafka");
        assertThat(app("{'kafka':{'app':''}}").at("/env/KAFKA_APP").textValue()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"cpu=forever", "cpu=30", "cpu=0d", "cpu=30d/5h", "cpu=30d;*=2y"})
    void refusesInvalidRetentionRules(String rules) {
        assertThatThrownBy(() -> app("{'retention':{'rules':'" + rules + "'}}"))
                .hasMessageContaining("failed validation");
    }

    @Test
    void choosesTheKeyspaceUnlessItIsGiven() throws IOException {
        assertThat(app(null).at("/env/OWN_NAMES").asText()).isEqualTo("group,keyspace");
        assertThat(app(null).at("/env/CASSANDRA_KEYSPACE").asText()).isEqualTo("timeseries");
        JsonNode given = app("{'cassandra':{'keyspace':'own'},'kafka':{'client':'a/b','group':'g'}}");
        assertThat(given.at("/env/OWN_NAMES").asText()).isEqualTo("group");
        assertThat(given.at("/env/CASSANDRA_KEYSPACE").asText()).isEqualTo("own");
    }
}
