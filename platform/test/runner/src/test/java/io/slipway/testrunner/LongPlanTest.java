package io.slipway.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LongPlanTest {
    private static final String POSTGRES = "universe-packages/postgresql/src/main/java/Role.java";
    private static final String KAFKA = "universe-packages/packages/K/kafka/3/config.json";
    private static final List<TestClass> ALL = List.of(
            guarding("Spark", 10, "spark"),
            guarding("Failover", 200, "postgresql"),
            guarding("Users", 100, "postgresql"),
            guarding("Kafka", 300, "kafka"));
    private static final Job REQUIRED = new Job(List.of(Job.Entry.whole(guarding("Required", 1000, "none"), "")));

    private static TestClass guarding(String name, int seconds, String guard) {
        return new TestClass(
                "m",
                "p." + name,
                Part.SYSTEM,
                "shared",
                Map.of(Tier.LONG, seconds),
                List.of("a"),
                Set.of(),
                List.of(),
                Set.of(guard));
    }

    /** One at a time, each for as long as it says. */
    private static List<Job> run(LongPlan plan, long seconds) {
        return run(plan, seconds, 100_000);
    }

    private static List<Job> run(LongPlan plan, long seconds, long limit) {
        AtomicLong left = new AtomicLong(seconds);
        List<Job> ran = new ArrayList<>();
        for (JobQueue queue : plan.queues(
                List.of(REQUIRED),
                2,
                () -> Duration.ofSeconds(left.get()),
                () -> Duration.ofSeconds(limit - seconds + left.get()))) {
            for (Optional<Job> job = queue.take(); job.isPresent(); job = queue.take()) {
                ran.add(job.get());
                left.addAndGet(-job.get().seconds());
            }
        }
        return ran;
    }

    @Test
    void eachChangedModuleGetsATestBeforeOneGetsTwo() {
        LongPlan plan = new LongPlan(ALL, List.of(POSTGRES, KAFKA), 0);

        List<Job> ran = run(plan, 9000);

        assertThat(ran)
                .map(Job::name)
                .containsExactly("shared", "Users-long", "Kafka-long", "Failover-long", "Spark-long");
        assertThat(plan.leftOut(ran)).isEmpty();
        assertThat(plan.guards()).map(Job::name).containsExactly("Users-long", "Kafka-long", "Failover-long");
    }

    @Test
    void whatDoesNotFitIsListed() {
        LongPlan plan = new LongPlan(ALL, List.of(POSTGRES), 0);

        assertThat(plan.leftOut(run(plan, 1300)))
                .hasSize(3)
                .endsWith("  Failover (200 s), changed: postgresql", "  Kafka (300 s)");
        assertThat(run(plan, 0)).map(Job::name).containsExactly("shared", "Users-long");
    }

    @Test
    void nothingStartsThatWouldPassTheLimit() {
        LongPlan plan = new LongPlan(ALL, List.of(POSTGRES), 0);

        assertThat(run(plan, 0, 1500)).map(Job::name).containsExactly("shared", "Users-long");
        assertThat(run(plan, 0, 1499)).map(Job::name).containsExactly("Users-long");
        assertThat(run(plan, 0, 149)).isEmpty();
        assertThat(LongPlan.cutOff(List.of(REQUIRED), run(plan, 0, 1500))).isEmpty();
        assertThat(LongPlan.cutOff(List.of(REQUIRED), run(plan, 0, 1499)))
                .containsExactly("NOT RUN within the limit of time: ./slipway test --test shared");
    }

    @Test
    void withoutChangesEachTestComesFirstAtSomeCommit() {
        assertThat(IntStream.range(0, 4)
                        .mapToObj(turn ->
                                run(new LongPlan(ALL, List.of(), turn), 9000).get(1))
                        .distinct())
                .hasSameSizeAs(ALL);
    }

    @Test
    void onlyItsModulesAndItsOwnSourceConcernATest() {
        LongJob kafka = LongJob.of(guarding("Load", 1, "kafka")).get(0);

        assertThat(kafka.concerns(List.of(
                        "a/kafka-connect/pom.xml",
                        "a/cli/src/main/java/kafka/A.java",
                        "a/kafka/src/test/java/B.java",
                        "a/kafka/README.md")))
                .isEmpty();
        assertThat(kafka.concerns(List.of("m/src/test/java/p/Load.java"))).containsExactly("Load");
    }

    @Test
    void theOrdinaryMethodsOfAClassDoNotRunTwice() {
        TestClass test = new TestClass(
                "m",
                "p.Ui",
                Part.SYSTEM,
                "Ui",
                Map.of(Tier.CI, 90, Tier.LONG, 40),
                List.of("a", "b", "c"),
                Set.of(),
                List.of("a", "c"),
                Set.of());

        assertThat(LongJob.of(test)).map(LongJob::names).containsExactly("Ui#a,Ui#c");
    }

    @Test
    @Needs(Need.HISTORY)
    void eachGuardNamesAFolderOfThisCheckout() {
        String root = Checkout.root().toString();
        List<String> files = Commands.run("git", "-C", root, "ls-files").lines().toList();
        String annotations = Commands.run(
                "git",
                "-C",
                root,
                "grep",
                "-hoE",
                "guards = (\\{[^}]*}|\"[^\"]*\")",
                "--",
                "*Test.java",
                ":!*/runner/*");

        assertThat(Pattern.compile("\"([^\"]+)\"")
                        .matcher(annotations)
                        .results()
                        .map(guard -> guard.group(1)))
                .isNotEmpty()
                .allMatch(guard -> files.stream().anyMatch(file -> LongJob.isGuarded(file, guard)));
    }
}
