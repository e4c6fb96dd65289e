package io.slipway.allocator;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Frameworks with tasks of different sizes share three machines with 8 CPUs and 8 GiB each. */
class SharingTest {
    private final Workload workload = new Workload(3, "cpus:8;mem:8192;ports:[31000-31999]");

    @Test
    void sharesResourcesThatBecomeFreeAtOnce() {
        Workload.Framework first = workload.framework("first", "cpus:1;mem:512", 24, 0);
        assertThat(first.running()).isEqualTo(24);
        Workload.Framework a = workload.framework("a", "cpus:1;mem:128", 999, 0);
        Workload.Framework b = workload.framework("b", "cpus:0.25;mem:1024", 999, 0);
        workload.pass(10);
        first.leave();
        workload.pass(20);
        assertThat(a.running()).isEqualTo(18);
        assertThat(b.running()).isEqualTo(21);
    }

    @Test
    void largeTasksGetTheirShareBesideSmallTasks() {
        Workload.Framework small = workload.framework("small", "cpus:1;mem:512", 999, 10);
        workload.pass(6);
        Workload.Framework large = workload.framework("large", "cpus:6;mem:2048", 999, 0);
        workload.pass(60);
        assertThat(large.running()).isEqualTo(2);
        assertThat(small.running()).isBetween(11, 12);
    }

    /** On most machines, services leave too little room for a large task, however long it waits. */
    @Test
    void largeTasksStartWhereSmallTasksLeaveEnoughRoom() {
        Workload mixed = new Workload(6, "cpus:8;mem:8192;ports:[31000-31999]");
        Holder service = new Holder("service", "service");
        for (int i = 1; i <= 6; i++) {
            mixed.allocator.charge(service, "a" + i, Resources.parse(i == 4 ? "cpus:3;mem:512" : "cpus:6;mem:512"));
        }
        Workload.Framework small = mixed.framework("small", "cpus:1;mem:512", 999, 5);
        mixed.pass(60);
        assertThat(small.running()).isBetween(13, 15);
        Workload.Framework large = mixed.framework("large", "cpus:5;mem:2048", 1, 0);
        mixed.pass(60);
        assertThat(large.running()).isEqualTo(1);
        assertThat(small.running()).isBetween(9, 10);
    }

    @Test
    void aFrameworkWithoutTasksBlocksOthersForSecondsOnly() {
        Workload.Framework small = workload.framework("small", "cpus:1;mem:512", 999, 10);
        workload.pass(6);
        workload.framework("idle", "cpus:1;mem:512", 0, 0);
        int least = 24;
        int full = 0;
        for (int i = 0; i < 3000; i++) {
            workload.pass(1);
            least = Math.min(least, small.running());
            full += small.running() >= 23 ? 1 : 0;
        }
        assertThat(least).isGreaterThanOrEqualTo(15);
        assertThat(full).isGreaterThan(2700);
    }

    @Test
    void aTaskThatNeedsAWholeMachineStarts() {
        workload.framework("small", "cpus:1;mem:512", 12, 0);
        Workload.Framework whole = workload.framework("whole", "cpus:8;mem:8192", 1, 0);
        workload.pass(1);
        assertThat(whole.running()).isEqualTo(1);
    }

    @Test
    void aRoleAtItsLimitCanReplaceItsOwnTask() {
        workload.allocator.setQuotas(Map.of("a", new Quota(Map.of(), Map.of("cpus", new Value.Scalar(8000)))));
        Workload.Framework a = workload.framework("a", "cpus:1;mem:512", 999, 0);
        Workload.Framework b = workload.framework("b", "cpus:1;mem:512", 999, 0);
        workload.pass(20);
        assertThat(a.running()).isEqualTo(8);
        assertThat(b.running()).isEqualTo(16);
        for (int i = 0; i < 20; i++) {
            a.endOne();
            workload.pass(7);
            assertThat(a.running()).as("after %d ends", i).isEqualTo(8);
        }
    }

    @Test
    void aRoleAtItsLimitStaysThereWhileTasksComeAndGo() {
        workload.allocator.setQuotas(Map.of("a", new Quota(Map.of(), Map.of("cpus", new Value.Scalar(8000)))));
        Workload.Framework a = workload.framework("a", "cpus:1;mem:512", 999, 10);
        Workload.Framework b = workload.framework("b", "cpus:1;mem:512", 999, 10);
        for (int i = 0; i < 120; i++) {
            workload.pass(1);
            assertThat(a.running()).as("after %d s, beside %d", i, b.running()).isEqualTo(8);
        }
    }

    @Test
    void meetsAGuaranteeMachineByMachine() {
        Value.Scalar cpus = new Value.Scalar(12_000);
        workload.allocator.setQuotas(Map.of("large", new Quota(Map.of("cpus", cpus), Map.of())));
        Workload.Framework small = workload.framework("small", "cpus:1;mem:512", 999, 10);
        Workload.Framework large = workload.framework("large", "cpus:6;mem:2048", 2, 0);
        workload.pass(60);
        assertThat(large.running()).isEqualTo(2);
        assertThat(small.running()).isEqualTo(12);
    }
}
