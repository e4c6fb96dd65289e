package io.slipway.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.RandomSeeds;
import io.slipway.testing.SlowTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the static classes below in real processes: no way in which tests go wrong may end in a green run. */
class JobProcessTest {
    @TempDir
    Path root;

    private Summary run(Class<?> sample, String method, boolean withLong) throws Exception {
        Set<Tier> tiers = withLong ? Set.of(Tier.values()) : Set.of(Tier.QUICK);
        return new Summary(report(method, tiers, sample).results(), false);
    }

    private JobProcess.Report report(String method, Set<Tier> tiers, Class<?>... samples) throws Exception {
        return process(method, tiers, samples).run(List.of());
    }

    private JobProcess process(String method, Set<Tier> tiers, Class<?>... samples) throws Exception {
        Files.createDirectories(root.resolve("m/src/test"));
        Files.writeString(Files.createDirectories(root.resolve("m/target")).resolve("test.classpath"), "none.jar");
        Map<Tier, Integer> seconds = Map.of(Tier.QUICK, 1, Tier.CI, 1, Tier.LONG, 1);
        Job job = new Job(Stream.of(samples)
                .map(sample -> new TestClass(
                        "m", sample.getName(), Part.UNIT, "m", seconds, List.of(), Set.of(), List.of(), Set.of()))
                .map(test -> new Job.Entry(test, method, tiers))
                .toList());
        return new JobProcess(job, root, root);
    }

    @Test
    @SlowTest
    void twoRunsInOneCheckoutKeepTheirOwnTestsAndResults() throws Exception {
        JobProcess passing = process("", Set.of(Tier.QUICK), Mixed.class);
        JobProcess failing = process("", Set.of(Tier.QUICK), Verbose.class);
        FutureTask<JobProcess.Report> other = new FutureTask<>(() -> passing.run(List.of()));
        new Thread(other).start();

        assertThat(new Summary(failing.run(List.of()).results(), false).counts())
                .isEqualTo("0 passed, 1 failed, 0 skipped");
        assertThat(new Summary(other.get().results(), false).counts()).isEqualTo("1 passed, 0 failed, 0 skipped");
    }

    @Test
    void aRunInWhichNoTestRanIsNotGreen() {
        Result skipped = new Result(Result.Outcome.SKIPPED, "ATest#a", "needs a tool");
        Result passed = new Result(Result.Outcome.PASSED, "BTest#b", "");

        assertThat(new Summary(List.of(), false).failingIfNoneRan().isGreen()).isFalse();
        assertThat(new Summary(List.of(skipped), false).failingIfNoneRan().lines())
                .containsSubsequence("SKIPPED 1: needs a tool", "FAILED the selection");
        assertThat(new Summary(List.of(skipped, passed), false)
                        .failingIfNoneRan()
                        .isGreen())
                .isTrue();
    }

    @Test
    @SlowTest
    void runsAndTimesEachTierApart() throws Exception {
        assertThat(report("", Set.of(Tier.CI), PartlySlow.class).results())
                .map(Result::test)
                .containsExactly("JobProcessTest$PartlySlow#slow");
        assertThat(report("", Set.of(Tier.values()), PartlySlow.class).timings())
                .map(timing -> timing.className() + " " + timing.tier())
                .containsExactly(PartlySlow.class.getName() + " QUICK", PartlySlow.class.getName() + " CI");
    }

    @Test
    @SlowTest
    void aTestThatDoesNotRunFailsAlsoBesideOnesThatPass() throws Exception {
        assertThat(new Summary(
                                report("", Set.of(Tier.QUICK), Mixed.class, NoCases.class, Result.class)
                                        .results(),
                                false)
                        .lines())
                .containsSequence("FAILED JobProcessTest$NoCases#cases", "  has made no test")
                .containsSequence("FAILED " + Result.class.getName(), "  no test matches")
                .endsWith("1 passed, 2 failed, 0 skipped");
        assertThat(run(Unreachable.class, "", false).lines()).anyMatch(line -> line.contains("must not be private"));
    }

    @Test
    void runsNestedTestsAndLongOnesOnlyOnRequest() throws Exception {
        assertThat(run(Mixed.class, "", false).lines()).containsExactly("1 passed, 0 failed, 0 skipped");

        Summary withLong = run(Mixed.class, "", true);
        assertThat(withLong.isGreen()).isFalse();
        assertThat(withLong.lines())
                .contains("FAILED JobProcessTest$Mixed#fails", "  second line")
                .endsWith("1 passed, 1 failed, 0 skipped");
    }

    @Test
    @SlowTest
    void aLongFailureKeepsItsBeginningAndItsEnd() throws Exception {
        assertThat(run(Verbose.class, "", false).lines())
                .containsSubsequence(
                        "  java.lang.AssertionError: line",
                        "  [966 more lines are in the log]",
                        "  what is wrong",
                        "0 passed, 1 failed, 0 skipped")
                .hasSizeLessThan(50);
    }

    @Test
    @SlowTest
    void aMisspelledMethodFails() throws Exception {
        assertThat(run(Mixed.class, "flais", true).lines()).contains("  no test matches");
    }

    @Test
    @SlowTest
    void aClassThatCannotStartFails() throws Exception {
        assertThat(run(BrokenStart.class, "", false).lines()).contains("FAILED JobProcessTest$BrokenStart");
    }

    @Test
    @SlowTest
    void aTestThatEndsItsProcessWithZeroFails() throws Exception {
        assertThat(run(Exits.class, "", false).lines()).contains("  its process ended early, with exit code 0");
    }

    @Test
    @SlowTest
    void aSkippedClassCountsAllItsTestsAndFailsOnlyInCi() throws Exception {
        Summary summary = run(Skipped.class, "", true);

        assertThat(summary.lines()).contains("SKIPPED 2: needs a tool").endsWith("0 passed, 0 failed, 2 skipped");
        assertThat(summary.isGreen()).isTrue();
        assertThat(new Summary(summary.results(), true).isGreen()).isFalse();
    }

    @Test
    @SlowTest
    void aFreshSeedThatFailsIsPrintedAndRunsAgain() throws Exception {
        Summary first = run(Seeded.class, "", false);
        String seed =
                Files.readString(root.resolve("m/src/test/failed-seeds.txt")).split(" ")[0];

        assertThat(first.lines())
                .anyMatch(line -> line.contains("--seed " + seed))
                .endsWith("1 passed, 1 failed, 0 skipped");
        assertThat(run(Seeded.class, "", false).lines())
                .contains("FAILED JobProcessTest$Seeded#failsForFreshSeeds seed " + seed)
                .endsWith("1 passed, 2 failed, 0 skipped");
    }

    @SampleTests
    static class PartlySlow {
        @Test
        void quick() {}

        @Test
        @SlowTest
        void slow() {}
    }

    @SampleTests
    static class NoCases {
        @TestFactory
        List<DynamicTest> cases() {
            return List.of();
        }
    }

    @SampleTests
    static class Unreachable extends Mixed {
        @Test
        private void hidden() {}
    }

    @SampleTests
    static class Mixed {
        @Test
        @LongTest(guards = "runner")
        void fails() {
            throw new AssertionError("first line\nsecond line");
        }

        @Nested
        class Inner {
            @Test
            void runsInTheFolderOfItsModule() {
                assertThat(Path.of("").toAbsolutePath()).hasFileName("m");
            }
        }
    }

    static class BrokenStart extends Mixed {
        @BeforeAll
        static void start() {
            throw new IllegalStateException("no cluster");
        }
    }

    @SampleTests
    static class Verbose {
        @Test
        void fails() {
            throw new AssertionError("line\n".repeat(1_000) + "what is wrong");
        }
    }

    @SampleTests
    static class Exits {
        @Test
        void exits() {
            System.exit(0);
        }
    }

    @ExtendWith(MissingTool.class)
    static class Skipped extends Mixed {}

    static class MissingTool implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return ConditionEvaluationResult.disabled("needs a tool");
        }
    }

    @SampleTests
    static class Seeded {
        static LongStream seeds() {
            return RandomSeeds.of(LongStream.of(1), 1);
        }

        @ParameterizedTest(name = "seed {0}")
        @MethodSource("seeds")
        void failsForFreshSeeds(long seed) {
            assertThat(seed).isEqualTo(1);
        }
    }
}
