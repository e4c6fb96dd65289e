package io.slipway.universe.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeseriesPackageTest {
    private static JsonNode app(int index, String options) throws IOException {
        return PackageSource.named("timeseries").render(options).path("apps").path(index);
    }

    private static JsonNode schemaApp(String options) throws IOException {
        return app(0, options);
    }

    @Test
    void sinkGetsTheMappingOfTheMessages() throws IOException {
        assertThat(app(1, null).path("env").has("MAPPING")).isFalse();
        assertThat(app(1, "{'kafka':{'mapping':'--time at --metric power'}}")
                        .path("env")
                        .path("MAPPING")
                        .asText())
                .isEqualTo("--time at --metric power");
    }

    @Test
    void schemaIsTheSameWithAndWithoutRetention() throws IOException {
        JsonNode plain = schemaApp(null);
        assertThat(plain.path("env").has("RETENTION")).isFalse();
        assertThat(plain.path("mem").asInt()).isEqualTo(384);
        assertThat(plain.path("cmd").asText()).contains("-Xmx192m");
        assertThat(plain.at("/labels/SLIPWAY_SERVICE_WARNINGS").asText()).isEqualTo("true");

        JsonNode rules = schemaApp("{'retention':{'rules':'cpu.*=30d/1h,*=2y'}}");
        assertThat(rules.path("env").path("RETENTION").asText()).isEqualTo("cpu.*=30d/1h,*=2y");
        assertThat(rules.path("mem").asInt()).isEqualTo(384);
        assertThat(rules.path("cmd").asText()).contains("-Xmx192m");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theOtherAppsStartTogetherWithSchema(int index) throws IOException {
        JsonNode app = app(index, "{'service':{'name':'shop/ts'}}");

        assertThat(app.has("dependencies")).isFalse();
        assertThat(app.at("/labels/SLIPWAY_NEEDS_APPS").asText()).matches(".*,/?shop/ts/schema");
    }

    /** The name of the page would hide any below it. */
    @Test
    void theSinkHasANameBesideThatOfThePage() throws IOException {
        assertThat(PackageSource.named("timeseries").render(null).findValuesAsText("DCOS_SERVICE_NAME"))
                .containsExactly("timeseries-sink", "timeseries");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cpu=forever", "cpu=30", "cpu=0d", "cpu=30d/5h", "cpu=30d;*=2y"})
    void refusesInvalidRetentionRules(String rules) {
        assertThatThrownBy(() -> schemaApp("{'retention':{'rules':'" + rules + "'}}"))
                .hasMessageContaining("failed validation");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void allAppsChooseTheKeyspaceUnlessItIsGiven(int index) throws IOException {
        assertThat(app(index, null).at("/env/OWN_NAMES").asText()).isEqualTo("group,keyspace");
        assertThat(app(index, null).at("/env/CASSANDRA_KEYSPACE").asText()).isEqualTo("timeseries");
        JsonNode given = app(index, "{'cassandra':{'keyspace':'own'},'kafka':{'client':'a/b','group':'g'}}");
        assertThat(given.at("/env/OWN_NAMES").asText()).isEqualTo("group");
        assertThat(given.at("/env/CASSANDRA_KEYSPACE").asText()).isEqualTo("own");
    }
}
