package io.slipway.testrunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.testing.Part;
import io.slipway.testrunner.TestClass.Trait;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SelectionTest {
    private static final Set<Tier> ORDINARY = Set.of(Tier.QUICK, Tier.CI);
    private static final TestClass PARTLY_SLOW = unit("B", Map.of(Tier.QUICK, 1, Tier.CI, 9));
    private static final TestClass JOURNEY = system("Up", Map.of(Tier.QUICK, 50), Trait.JOURNEY, Trait.DEFAULT_PORTS);
    private static final TestClass PARTLY_LONG = system("Ui", Map.of(Tier.CI, 90, Tier.LONG, 100), Trait.DEFAULT_PORTS);
    private static final TestClass LONG = system("AirGap", Map.of(Tier.LONG, 200));
    private static final TestClass VERY_LONG = system("Load", Map.of(Tier.LONG, LongShares.MAX_SECONDS));
    private static final List<TestClass> ALL =
            List.of(unit("A", Map.of(Tier.QUICK, 1)), PARTLY_SLOW, JOURNEY, PARTLY_LONG, LONG, VERY_LONG);

    private static TestClass unit(String name, Map<Tier, Integer> seconds) {
        return new TestClass(
                "base/json", "p." + name, Part.UNIT, "base/json", seconds, List.of(), Set.of(), List.of(), Set.of());
    }

    private static TestClass system(String name, Map<Tier, Integer> seconds, Trait... traits) {
        return new TestClass(
                "system", "p." + name, Part.SYSTEM, name, seconds, List.of("a"), Set.of(traits), List.of(), Set.of());
    }

    private static TestClass onlyLong(String name, int seconds, String... methods) {
        return new TestClass(
                "system",
                "p." + name,
                Part.SERVICES,
                name,
                Map.of(Tier.LONG, seconds),
                List.of(methods),
                Set.of(),
                List.of(),
                Set.of());
    }

    private static List<Job.Entry> whole(List<TestClass> classes) {
        return classes.stream().map(test -> Job.Entry.whole(test, "")).toList();
    }

    private static List<Job> parts(List<TestClass> withLong, String... parts) {
        return new Selection(Set.of(parts), List.of(), test -> true, ORDINARY, whole(withLong)).jobs(ALL);
    }

    private static List<Job> named(String name) {
        return new Selection(Set.of(), List.of(name), test -> true, ORDINARY, List.of()).jobs(ALL);
    }

    private static List<String> selected(Tier tier, String... parts) {
        return new Selection(Set.of(parts), List.of(), test -> true, Set.of(tier), List.of())
                .jobs(ALL).stream()
                        .flatMap(job -> job.entries().stream())
                        .map(entry -> entry.name() + entry.tiers())
                        .toList();
    }

    @Test
    void theTwoRunsOfCiHaveEachOrdinaryTestOnce() {
        assertThat(selected(Tier.QUICK, "unit", "simulation", "journeys"))
                .containsExactlyInAnyOrder("A[QUICK]", "B[QUICK]", "Up[QUICK]");
        assertThat(selected(Tier.CI, "unit", "simulation", "system")).containsExactlyInAnyOrder("B[CI]", "Ui[CI]");
    }

    @Test
    void aJourneyAlsoBelongsToItsPart() {
        assertThat(parts(List.of(), "unit", "journeys")).extracting(Job::name).containsExactly("Up", "base/json");
        assertThat(parts(List.of(), "system", "journeys")).extracting(Job::name).containsExactly("Ui", "Up");
    }

    @Test
    void longTestsRunWhenTheyHaveTheirTurn() {
        assertThat(parts(List.of(LONG, PARTLY_LONG), "system"))
                .extracting(Job::seconds)
                .containsExactly(200, 190, 50);
    }

    @Test
    void eachLongTestIsInOneShare() {
        assertThat(LongShares.of(ALL)).containsExactly(whole(List.of(VERY_LONG)), whole(List.of(LONG, PARTLY_LONG)));
        assertThat(LongShares.of(List.of(onlyLong("Drill", LongShares.MAX_SECONDS + 1, "a"))))
                .isEmpty();
    }

    @Test
    void aClassThatIsTooLongForAShareRunsOneMethodAtATime() {
        List<TestClass> all = List.of(
                onlyLong("Load", 2 * LongShares.MAX_SECONDS, "a", "b"),
                onlyLong("Drill", 2 * LongShares.MAX_SECONDS + 1, "a", "b"),
                onlyLong("Short", 10, "a", "b"));

        assertThat(LongShares.of(all))
                .map(share -> new Selection(Set.of("services"), List.of(), test -> true, ORDINARY, share)
                        .jobs(all).stream()
                                .flatMap(job -> job.entries().stream())
                                .map(Job.Entry::name)
                                .toList())
                .containsExactly(List.of("Load#a"), List.of("Load#b"), List.of("Short"));
    }

    @Test
    void namesSelectModulesClassesAndMethods() {
        assertThat(named("base/json/")).flatExtracting(Job::entries).hasSize(2);
        assertThat(named("AirGap")).flatExtracting(Job::entries).containsExactly(Job.Entry.whole(LONG, ""));
        assertThat(named("Ui#x")).flatExtracting(Job::entries).containsExactly(Job.Entry.whole(PARTLY_LONG, "x"));
        assertThat(named("B")).extracting(Job::seconds).containsExactly(10);
        assertThatThrownBy(() -> named("Uii")).hasMessageContaining("'Uii'");
    }

    @Test
    void onlyOneJobAtATimeHasTheDefaultPorts() {
        JobQueue queue = new JobQueue(parts(List.of(), "system", "unit"));
        Job first = queue.take().orElseThrow();

        assertThat(queue.take()).map(Job::name).contains("base/json");
        assertThat(queue.take()).isEmpty();
        queue.finished(first);
        assertThat(queue.take()).map(Job::name).contains("Up");
    }

    @Test
    void onlyOneJobAtATimeTakesMastersAway() {
        List<TestClass> all = List.of(
                system("Masters", Map.of(Tier.CI, 90), Trait.FAILOVER),
                system("Vip", Map.of(Tier.CI, 80), Trait.FAILOVER),
                system("Jobs", Map.of(Tier.CI, 10)));
        List<Job> jobs = new Selection(Set.of("system"), List.of(), test -> true, ORDINARY, List.of()).jobs(all);

        assertThat(startedAtOnce(new JobQueue(jobs))).containsExactly("Masters", "Jobs");
    }

    @Test
    void onASmallMachineNothingRunsBesideADataServiceUnderLoad() {
        List<TestClass> all = List.of(onlyLong("Load", 900), onlyLong("Other", 300));
        List<Job> jobs = new Selection(Set.of("services"), List.of(), test -> true, ORDINARY, whole(all)).jobs(all);

        assertThat(JobQueue.inTurn(jobs, 2, job -> true))
                .map(SelectionTest::startedAtOnce)
                .containsExactly(List.of("Other"), List.of("Load"));
        assertThat(JobQueue.inTurn(jobs, 8, job -> true))
                .map(SelectionTest::startedAtOnce)
                .contains(List.of("Load", "Other"));
    }

    private static List<String> startedAtOnce(JobQueue queue) {
        return Stream.generate(queue::take)
                .takeWhile(Optional::isPresent)
                .map(job -> job.orElseThrow().name())
                .toList();
    }

    @Test
    void dataServicesUnderLoadRunOneAfterTheOther() {
        List<TestClass> all = Stream.of(1500, 900, 300)
                .map(seconds -> onlyLong("Of" + seconds, seconds))
                .toList();
        JobQueue queue = new JobQueue(
                new Selection(Set.of("services"), List.of(), test -> true, ORDINARY, whole(all)).jobs(all));
        Job first = queue.take().orElseThrow();

        assertThat(queue.take()).map(Job::name).contains("Of300");
        assertThat(queue.take()).isEmpty();
        queue.finished(first);
        assertThat(queue.take()).map(Job::name).contains("Of900");
    }
}
