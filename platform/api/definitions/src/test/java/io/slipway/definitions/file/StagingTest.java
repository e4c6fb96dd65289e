package io.slipway.definitions.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.definitions.DeployException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StagingTest {
    private static String json(String option, String... values) {
        boolean steps = option.equals("--steps");
        return Staging.json(
                        steps ? List.of(values[0].split(",")) : List.of(),
                        steps ? List.of() : List.of(values),
                        null,
                        null)
                .toString()
                .replace('"', '\'')
                .replaceAll("\\.000", "");
    }

    @Test
    void readsSteps() {
        assertThat(json("--steps", "5,10%:2m, 50:manual,80:30s:manual"))
                .isEqualTo(
                        "{'steps':[{'weight':5,'approval':false},{'weight':10,'approval':false,'holdSeconds':120},{'weight':50,'approval':true},"
                                + "{'weight':80,'approval':true,'holdSeconds':30}]}");
    }

    @Test
    void readsChecks() {
        assertThat(json("--check", "latency max=200 min-requests=5", "prometheus max-ratio=1.5: job:errors:rate{a,b}"))
                .isEqualTo(
                        "{'checks':[{'type':'latency','max':200,'minRequests':5},{'type':'prometheus','maxRatio':1.5,'query':'job:errors:rate{a,b}'}]}");
        assertThat(json("--check", "none")).isEqualTo("{'checks':[]}");
    }

    @ParameterizedTest
    @CsvSource({
        "--steps,101:1m",
        "--steps,2.5:1m",
        "--steps,-1",
        "--steps,10:soon",
        "--check,errors",
        "--check,command",
        "--check,latency: up",
        "--check,max=fast"
    })
    void namesWhatIsWrong(String option, String value) {
        assertThatThrownBy(() -> json(option, value))
                .isInstanceOf(DeployException.class)
                .hasMessageContaining("'" + value + "'");
    }
}
