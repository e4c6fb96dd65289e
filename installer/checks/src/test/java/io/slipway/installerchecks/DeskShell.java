package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The shell of a user who has the release on the path, and this folder as their home. */
record DeskShell(Path desk) {
    private static final Duration SOON = Duration.ofMinutes(4);

    /** A rolling plan of three Cassandra nodes takes eight minutes when all hosts share two processors. */
    private static final Duration LONGEST_SCRIPT = Duration.ofMinutes(24);

    void await(String script) {
        Await.value(script, SOON, () -> attempt(script).exitCode() == 0 ? true : null);
    }

    String run(String script) {
        Instant start = Instant.now();
        Commands.Outcome outcome = attempt(script);
        System.out.println("$ " + script.strip() + "\n" + outcome.said() + "("
                + Duration.between(start, Instant.now()).toSeconds() + " s)");
        assertThat(outcome.exitCode()).as("%s: %s", script, outcome.said()).isZero();
        return outcome.said();
    }

    Commands.Outcome attempt(String script) {
        Map<String, String> variables =
                Map.of("HOME", desk.toString(), "PATH", Release.unpacked() + "/bin:" + System.getenv("PATH"));
        return Commands.attempt(List.of("sh", "-ec", "cd; " + script), "", variables, LONGEST_SCRIPT);
    }
}
