package io.slipway.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.RandomSeeds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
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
        Files.createDirectories(root.resolve("m/src/test"));
        Files.writeString(Files.createDirectories(root.resolve("m/target")).resolve("test.classpath"), "none.jar");
        TestClass test = new TestClass("m", sample.getName(), Part.UNIT, "m", 1, 0, List.of(), Set.of());
        Job job = new Job(List.of(new Job.Entry(test, method, withLong)));
        return new Summary(new JobProcess(job, root, root).run(List.of()), false);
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
    void aMisspelledMethodFails() throws Exception {
        assertThat(run(Mixed.class, "flais", true).lines()).contains("FAILED m", "  no test matches");
    }

    @Test
    void aClassThatCannotStartFails() throws Exception {
        assertThat(run(BrokenStart.class, "", false).lines()).contains("FAILED JobProcessTest$BrokenStart");
    }

    @Test
    void aTestThatEndsItsProcessWithZeroFails() throws Exception {
        assertThat(run(Exits.class, "", false).lines()).contains("  its process ended early, with exit code 0");
    }

    @Test
    void aSkippedClassCountsAllItsTestsAndFailsOnlyInCi() throws Exception {
        Summary summary = run(Skipped.class, "", true);

        assertThat(summary.lines()).contains("SKIPPED 2: needs a tool").endsWith("0 passed, 0 failed, 2 skipped");
        assertThat(summary.isGreen()).isTrue();
        assertThat(new Summary(summary.results(), true).isGreen()).isFalse();
    }

    @Test
    void aFreshSeedThatFailsIsPrintedAndRunsAgain() throws Exception {
        Summary first = run(Seeded.class, "", false);
        String seed =
                Files.readString(root.resolve("m/src/test/failed-seeds.txt")).strip();

        assertThat(first.lines())
                .anyMatch(line -> line.contains("--seed " + seed))
                .endsWith("1 passed, 1 failed, 0 skipped");
        assertThat(run(Seeded.class, "", false).lines())
                .contains("FAILED JobProcessTest$Seeded#failsForFreshSeeds seed " + seed)
                .endsWith("1 passed, 2 failed, 0 skipped");
    }

    static class Mixed {
        @Test
        @LongTest(seconds = 1, guards = "runner")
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

    static class Verbose {
        @Test
        void fails() {
            throw new AssertionError("line\n".repeat(1_000) + "what is wrong");
        }
    }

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
