package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.PreviousRelease;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The examples in the docs of the last release still do what they did, except where the changelog says. */
@Needs({Need.HISTORY, Need.CURL, Need.LINUX})
@SystemTest
@Timeout(value = 40, unit = TimeUnit.MINUTES) // the first run builds the release
class EarlierExamplesSystemTest {
    @TempDir
    private Path folder;

    @Test
    void thoseOfTheLastRelease() throws Exception {
        assertUnchanged(ExampleRules.read("rules.yaml", ExampleRules.class).quickChoice());
    }

    @Test
    @LongTest(guards = {"deploy", "definitions", "cli", "client", "jobs", "marathon-api"})
    void allOfTheLastRelease() throws Exception {
        assertUnchanged(example -> true);
    }

    private void assertUnchanged(Predicate<String> chosen) throws Exception {
        Path present = Slipway.LAUNCHER.getParent().getParent();
        List<BehaviourCheck.Difference> found =
                new BehaviourCheck(folder, PreviousRelease.LAST, present).differences(chosen);

        List<String> objections = AcceptedDifference.objections(AcceptedDifference.all(), found);
        assertThat(objections)
                .withFailMessage(
                        "Restore the behaviour of %s, or name the change in CHANGELOG.md and accepted-differences.yaml:%n%s",
                        PreviousRelease.LAST.version(), String.join("\n", objections))
                .isEmpty();
    }
}
