package io.slipway.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.cli.command.CommandException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class StagingOptionsTest {
    private static String json(String... arguments) {
        return CommandLine.populateCommand(new StagingOptions(), arguments)
                .json()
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
        assertThat(json(
                        "--check",
                        "latency max=200 min-requests=5",
                        "--check",
                        "prometheus max-ratio=1.5: job:errors:rate{a,b}"))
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
        assertThatThrownBy(() -> json(option + "=" + value))
                .isInstanceOf(CommandException.class)
                .hasMessageContaining("'" + value + "'");
    }
}
