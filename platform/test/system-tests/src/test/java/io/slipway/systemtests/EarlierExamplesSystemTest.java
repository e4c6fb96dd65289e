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
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The examples in the docs of earlier releases still do what they did. */
@Needs({Need.HISTORY, Need.CURL, Need.LINUX})
@SystemTest
@Timeout(value = 40, unit = TimeUnit.MINUTES) // the first run builds the releases
class EarlierExamplesSystemTest {
    @TempDir
    private Path folder;

    @Test
    void thoseOfTheLastRelease() throws Exception {
        assertUnchangedSince(
                PreviousRelease.LAST,
                ExampleRules.read("rules.yaml", ExampleRules.class).quickChoice());
    }

    @Test
    @LongTest(guards = {"deploy", "definitions", "cli", "client"})
    void allOfTheLastRelease() throws Exception {
        assertUnchangedSince(PreviousRelease.LAST, example -> true);
    }

    @Test
    @LongTest(guards = {"deploy", "definitions", "cli", "client"})
    void thoseOfTheSecondVersion() throws Exception {
        assertUnchangedSince(
                PreviousRelease.V0_2,
                ExampleRules.read("rules.yaml", ExampleRules.class).quickChoice());
    }

    @Test
    @LongTest(guards = {"deploy", "definitions", "cli", "jobs", "marathon-api"})
    void thoseOfTheFirstVersion() throws Exception {
        assertUnchangedSince(PreviousRelease.V0_1, example -> true);
    }

    private void assertUnchangedSince(PreviousRelease release, Predicate<String> chosen) throws Exception {
        List<AcceptedDifference> accepted =
                List.of(ExampleRules.read("accepted-differences.yaml", AcceptedDifference[].class));
        Path present = Slipway.LAUNCHER.getParent().getParent();
        List<BehaviourCheck.Difference> found = new BehaviourCheck(folder, release, present).differences(chosen);

        List<String> objections = AcceptedDifference.objections(accepted, release.version(), found);
        assertThat(objections)
                .withFailMessage(
                        "Restore the behaviour of %s, or correct accepted-differences.yaml:%n%s",
                        release.version(), String.join("\n", objections))
                .isEmpty();
    }

    @Test
    @LongTest(guards = "testing")
    void findsWhatTheSecondVersionBroke() throws Exception {
        BehaviourCheck check = new BehaviourCheck(folder, PreviousRelease.V0_1, PreviousRelease.V0_2.unpacked());

        assertThat(check.differences(
                        Pattern.compile("job add|node list|app log").asPredicate()))
                .map(Object::toString)
                .contains(
                        "old | slipway job add m --cmd true --cron '0 3 13 * 5'"
                                + " | + jobs[m]/schedules[default]/dayFields = \"BOTH\"",
                        "new | slipway node list | + out: NODE STATE CPUS MEM DISK ATTRIBUTES VERSION ID",
                        "new | slipway node list | grep -Eo 'inactive|disconnected' | - out: inactive",
                        "new | slipway app log /shop/cart | + err: to stderr");
    }
}
