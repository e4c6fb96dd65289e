package io.slipway.agent.lending;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.testing.TestTasks;
import io.slipway.mesosapi.TaskGroup;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskPriority;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.TaskUsage;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LenderTest {
    private final Map<String, Running> tasks = new LinkedHashMap<>();
    private final List<Eviction> evictions = new ArrayList<>();
    private final List<FromAgent.Usage> reports = new ArrayList<>();
    private Lender lender = lender("cpus:10;mem:10000");
    private MachineMemory machine = MachineMemory.UNKNOWN;
    private Duration pause = Duration.ZERO;
    private long now;

    private final class Running {
        final long start = now;
        TaskInfo info;
        double cpus;
        double mem;
        double cpuSeconds;
        boolean ending;
        boolean measurable = true;

        Running uses(double someCpus, double someMem) {
            cpus = someCpus;
            mem = someMem;
            return this;
        }

        Sample second() {
            cpuSeconds += cpus;
            return new Sample(
                    TestTasks.FRAMEWORK_ID,
                    info,
                    Duration.ofSeconds(now - start),
                    ending,
                    measurable ? new Sample.Measure(cpuSeconds, mem) : null);
        }
    }

    private static Lender lender(String resources) {
        return new Lender(Resources.parse(resources), Lender.Settings.DEFAULT);
    }

    private Running owner(String name, double cpus, double mem) {
        Running task = new Running();
        task.info = TestTasks.shell(name, "true").withResources(Resources.of(cpus, mem, 0));
        tasks.put(name, task);
        return task;
    }

    private Running borrower(String name, double cpus, double mem) {
        Running task = owner(name, cpus, mem).uses(cpus, mem);
        task.info = task.info.withResources(Revocable.of(task.info.resources()));
        return task;
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now++;
            Lender.Outcome outcome =
                    lender.observe(tasks.values().stream().map(Running::second).toList(), machine, now * 1_000_000_000);
            Optional.ofNullable(outcome.report()).ifPresent(reports::add);
            evictions.addAll(outcome.evictions());
            evicted().forEach(tasks::remove);
            pause = outcome.pause();
        }
    }

    private List<String> evicted() {
        return evictions.stream()
                .flatMap(one -> one.tasks().stream())
                .map(one -> one.task().name())
                .toList();
    }

    private Resources lendable() {
        return Revocable.plain(reports.get(reports.size() - 1).lendable());
    }

    @Test
    void anEmptyAgentLendsAllAndSaysSoOnceInASession() {
        pass(600);
        assertThat(lendable()).hasToString("cpus:10;mem:10000");
        assertThat(reports).hasSize(1);
        lender.connected();
        pass(1);
        assertThat(reports).hasSize(2);
    }

    @Test
    void aTaskLendsWhatItLeavesIdleWithAMarginAfterItsWarmUp() {
        owner("web", 8, 8000).uses(1, 2000);
        pass(29);
        assertThat(lendable()).hasToString("cpus:2;mem:2000");
        pass(3);
        assertThat(lendable()).hasToString("cpus:8.9;mem:6700");
        assertThat(pause).hasSeconds(15);
    }

    @Test
    void aTaskThatCannotBeMeasuredAnyMoreLendsNothing() {
        Running web = owner("web", 8, 8000).uses(1, 2000);
        pass(40);
        web.measurable = false;
        pass(130);
        assertThat(lendable()).hasToString("cpus:2;mem:2000");
    }

    @Test
    void reservedAgentsAndThoseThatAreToldSoLendNothing() {
        for (Lender other : List.of(
                lender("cpus(slave_public):4;mem(slave_public):4000"),
                new Lender(Resources.of(4, 4000, 0), new Lender.Settings(false, Duration.ZERO)))) {
            assertThat(other.observe(List.of(), machine, 0).report().lendable()).isEmpty();
        }
    }

    @Test
    void reportsAveragesAndKeepsPeaks() {
        Running web = owner("web", 8, 8000).uses(4, 3000);
        pass(120);
        web.uses(1, 1000);
        pass(60);
        assertThat(lendable().amount("mem")).as("a peak of memory fades slowly").isLessThan(6000);
        pass(3600);
        TaskUsage usage = reports.get(reports.size() - 1).tasks().get(0);
        assertThat(List.of(usage.cpus(), usage.cpusPeak(), Math.rint(usage.mem()), usage.memPeak()))
                .containsExactly(1.0, 4.0, 1000.0, 3000.0);
    }

    @Test
    void evictsTheFewestAndCheapestBeforeMemoryIsFull() {
        Running web = owner("web", 8, 10000).uses(1, 2000);
        pass(40);
        borrower("old", 1, 2000);
        pass(100);
        borrower("young", 1, 2000);
        pass(10);
        borrower("too-small", 1, 100);
        Running important = borrower("important", 1, 2000);
        important.info = TestTasks.withLabel(important.info, TaskPriority.LABEL, "10");
        web.uses(1, 3300);
        pass(5);
        assertThat(evicted()).isEmpty();
        assertThat(pause).hasSeconds(1);

        web.uses(1, 3700);
        pass(1);
        assertThat(evicted()).containsExactly("young");
        assertThat(evictions.get(0).message()).contains("need 3700 of its 10000 MiB (most: web)");
        assertThat(evictions.get(0).grace(important.info)).hasSeconds(3);
        assertThat(lendable()).isEmpty();
        pass(60);
        assertThat(lendable().amount("mem")).as("it does not fit again").isBetween(4100.0, 6000.0);
    }

    @Test
    void aBorrowerThatIsEndingSparesTheOthers() {
        borrower("ending", 1, 4000).ending = true;
        pass(100);
        borrower("young", 1, 4000);
        owner("web", 1, 4000);
        pass(1);
        assertThat(evicted()).containsExactly("ending");
    }

    @Test
    void aGroupGoesAsAWhole() {
        TaskGroup group = new TaskGroup("pod", List.of(new TaskId("a"), new TaskId("b")));
        List.of(borrower("a", 1, 4000), borrower("b", 1, 4000)).forEach(task -> task.info = task.info.of(group));
        owner("web", 1, 4000);
        pass(1);
        assertThat(evicted()).containsExactly("a", "b");
    }

    @Test
    void aBorrowerMayFillWhatNobodyHasBooked() {
        borrower("all", 10, 10000);
        pass(600);
        assertThat(evicted()).isEmpty();
    }

    @Test
    void aRestartOfTheAgentEvictsNobody() {
        owner("web", 10, 10000).uses(1, 1000);
        pass(40);
        borrower("batch", 5, 5000);
        lender = lender("cpus:10;mem:10000");
        pass(60);
        assertThat(evicted()).isEmpty();
    }

    @Test
    void memoryThatOtherProgramsUseIsNotLentAndIsTakenBack() {
        machine = new MachineMemory(3000, 10000);
        pass(1);
        assertThat(lendable().amount("mem")).isEqualTo(2000);
        borrower("batch", 1, 2000);
        machine = new MachineMemory(400, 10000);
        pass(1);
        assertThat(evictions.get(0).message()).endsWith("its machine has 400 MiB left, and must keep 500");
    }

    @Test
    void evictsBorrowersThatStarveForLongButNotForABurst() {
        Running web = owner("web", 10, 1000).uses(1, 100);
        Running old = borrower("old", 1, 100);
        pass(100);
        Running young = borrower("young", 6, 100);
        for (int busySeconds : List.of(120, 400)) {
            web.uses(1, 100);
            pass(300);
            assertThat(evicted()).isEmpty();
            web.uses(9.4, 100);
            old.uses(0.1, 100);
            young.uses(0.5, 100);
            pass(busySeconds);
        }
        assertThat(evicted()).containsExactly("young");
        assertThat(evictions.get(0).cause()).isEqualTo(Eviction.Cause.CPUS);
    }
}
