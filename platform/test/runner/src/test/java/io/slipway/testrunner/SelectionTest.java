package io.slipway.testrunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.testing.Part;
import io.slipway.testrunner.TestClass.Trait;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SelectionTest {
    private static final TestClass JOURNEY = system("Up", 50, 0, Trait.JOURNEY, Trait.DEFAULT_PORTS);
    private static final TestClass PARTLY_LONG = system("Ui", 90, 100, Trait.DEFAULT_PORTS);
    private static final TestClass LONG = system("AirGap", 0, 200, Trait.ONLY_LONG);
    private static final TestClass VERY_LONG = system("Load", 0, LongShares.MAX_SECONDS, Trait.ONLY_LONG);
    private static final List<TestClass> ALL = List.of(unit("A"), unit("B"), JOURNEY, PARTLY_LONG, LONG, VERY_LONG);

    private static TestClass unit(String name) {
        return new TestClass("base/json", "p." + name, Part.UNIT, "base/json", 1, 0, List.of(), Set.of());
    }

    private static TestClass system(String name, int seconds, int longSeconds, Trait... traits) {
        return new TestClass(
                "system", "p." + name, Part.SYSTEM, name, seconds, longSeconds, List.of("a"), Set.of(traits));
    }

    private static TestClass onlyLong(String name, int seconds, String... methods) {
        return new TestClass(
                "system", "p." + name, Part.SERVICES, name, 0, seconds, List.of(methods), Set.of(Trait.ONLY_LONG));
    }

    private static List<Job.Entry> whole(List<TestClass> classes) {
        return classes.stream().map(test -> new Job.Entry(test, "", true)).toList();
    }

    private static List<Job> parts(List<TestClass> withLong, String... parts) {
        return new Selection(Set.of(parts), List.of(), test -> true, whole(withLong)).jobs(ALL);
    }

    private static List<Job> named(String name) {
        return new Selection(Set.of(), List.of(name), test -> true, List.of()).jobs(ALL);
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
        assertThat(LongShares.of(List.of(system("Drill", 0, LongShares.MAX_SECONDS + 1, Trait.ONLY_LONG))))
                .isEmpty();
    }

    @Test
    void aClassThatIsTooLongForAShareRunsOneMethodAtATime() {
        List<TestClass> all = List.of(
                onlyLong("Load", 2 * LongShares.MAX_SECONDS, "a", "b"),
                onlyLong("Drill", 2 * LongShares.MAX_SECONDS + 1, "a", "b"),
                onlyLong("Short", 10, "a", "b"));

        assertThat(LongShares.of(all))
                .map(share -> new Selection(Set.of("services"), List.of(), test -> true, share)
                        .jobs(all).stream()
                                .flatMap(job -> job.entries().stream())
                                .map(Job.Entry::name)
                                .toList())
                .containsExactly(List.of("Load#a"), List.of("Load#b"), List.of("Short"));
    }

    @Test
    void namesSelectModulesClassesAndMethods() {
        assertThat(named("base/json/")).flatExtracting(Job::entries).hasSize(2);
        assertThat(named("AirGap")).flatExtracting(Job::entries).containsExactly(new Job.Entry(LONG, "", true));
        assertThat(named("Ui#x")).flatExtracting(Job::entries).containsExactly(new Job.Entry(PARTLY_LONG, "x", true));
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
    void onASmallMachineNothingRunsBesideADataServiceUnderLoad() {
        List<TestClass> all = List.of(onlyLong("Load", 900), onlyLong("Other", 300));
        List<Job> jobs = new Selection(Set.of("services"), List.of(), test -> true, whole(all)).jobs(all);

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
        JobQueue queue = new JobQueue(new Selection(Set.of("services"), List.of(), test -> true, whole(all)).jobs(all));
        Job first = queue.take().orElseThrow();

        assertThat(queue.take()).map(Job::name).contains("Of300");
        assertThat(queue.take()).isEmpty();
        queue.finished(first);
        assertThat(queue.take()).map(Job::name).contains("Of900");
    }
}
