package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class AcceptedDifferenceTest {
    private static final List<AcceptedDifference> ENTRIES = List.of(new AcceptedDifference(
            List.of("0.1.0"),
            List.of("new"),
            Pattern.compile("node list"),
            List.of(Pattern.compile("VERSION")),
            "a column"));

    private static List<String> objections(String version, String cli) {
        return AcceptedDifference.objections(
                ENTRIES, version, List.of(new BehaviourCheck.Difference(cli, "node list", "+ out: VERSION")));
    }

    private static Facts printing(String out) {
        return new Facts(List.of(), new Commands.Outcome(List.of(), 0, out, ""), false);
    }

    @Test
    void anEntryAcceptsOnlyWhatItNamesAndMustBeNeeded() {
        assertThat(objections("0.1.0", "new")).isEmpty();
        assertThat(objections("0.2.0", "new")).containsExactly("new | node list | + out: VERSION");
        assertThat(objections("0.1.0", "old"))
                .containsExactly("stale | node list | VERSION", "old | node list | + out: VERSION");
    }

    @Test
    void jsonMayOnlyGainFields() {
        Facts before = printing("{\"mem\":32,\"cpus\":1,\"at\":\"2026-01-01T00:00:00Z\"}");
        Facts after = printing("{\"mem\":\"32\",\"gpus\":1,\"at\":\"2027-02-02T10:00:00.123Z\"}");
        assertThat(before.differences(after)).containsExactly("- out/cpus = 1", "- out/mem = 32", "+ out/mem = \"32\"");
    }
}
