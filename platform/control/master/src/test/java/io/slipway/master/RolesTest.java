package io.slipway.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.allocator.Quota;
import io.slipway.master.testing.Bench;
import io.slipway.master.testing.FakeAgent;
import io.slipway.master.testing.FakeFramework;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.FrameworkInfo.Capability;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.OfferId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A framework with several roles, like the app scheduler. */
class RolesTest {
    private static final String PUBLIC = "cpus(slave_public):4;mem(slave_public):1024";

    private final Bench bench = new Bench();

    @Test
    void getsOffersOfEachAgentForAPermittedRole() {
        bench.agent("private", "cpus:4;mem:1024");
        bench.agent("public", PUBLIC);
        FakeFramework scheduler = subscribe("*", "slave_public");
        assertThat(offers(scheduler)).containsOnly(Map.entry("*", 4.0), Map.entry("slave_public", 4.0));
    }

    @Test
    void suppressesOffersForSomeOfItsRoles() {
        bench.agent("a1", "cpus:4;mem:1024");
        FakeFramework scheduler = subscribe("dev", "ops");
        scheduler.call(new Call.Suppress(Set.of("dev", "not-mine")));
        giveBack(scheduler);
        Offer ops = scheduler.takeOffer();
        assertThat(ops.role()).isEqualTo("ops");
        scheduler.call(new Call.Suppress(Set.of()));
        scheduler.decline(Duration.ZERO, ops.id());
        assertThat(scheduler.takeOffers()).isEmpty();
        scheduler.call(new Call.Revive(Set.of("dev")));
        assertThat(offers(scheduler)).containsOnlyKeys("dev");
    }

    @Test
    void changesItsRolesWhileItsTasksRun() {
        FakeAgent agent = bench.agent("a1", "cpus:4;mem:1024");
        FakeFramework scheduler = subscribe("dev");
        TaskInfo task = scheduler.launch("t1");
        Offer rest = scheduler.takeOffer();

        scheduler.call(new Call.UpdateFramework(with(scheduler.info, "ops", "*"), Set.of("*")));

        assertThat(scheduler.events.get(0)).isEqualTo(new Event.Rescind(rest.id()));
        assertThat(offers(scheduler)).containsOnly(Map.entry("ops", 3.0));
        assertThat(used("dev")).as("the task keeps its role").isEqualTo(1);
        scheduler.acknowledge(agent.report(task, TaskState.TASK_FINISHED));
        assertThat(used("dev")).isZero();
        assertThat(offers(scheduler)).containsOnly(Map.entry("ops", 1.0));
    }

    @Test
    void changesItsRolesByResubscribing() {
        bench.agent("a1", "cpus:4;mem:1024");
        FakeFramework scheduler = subscribe("dev");
        scheduler.launch("t1");
        scheduler.disconnect();
        scheduler.info = with(scheduler.info, "ops");
        scheduler.events.clear();
        scheduler.subscribe();
        assertThat(offers(scheduler)).containsOnly(Map.entry("ops", 3.0));
        assertThat(used("dev")).isEqualTo(1);
        bench.restart();
        scheduler.events.clear();
        scheduler.subscribe();
        assertThat(scheduler.closed).as("the next master knows the change").isNull();
    }

    @Test
    void getsNoOffersWithoutARole() {
        bench.agent("a1", "cpus:4;mem:1024");
        FakeFramework scheduler = subscribe();
        assertThat(scheduler.closed).isNull();
        assertThat(scheduler.takeOffers()).isEmpty();
        scheduler.call(new Call.UpdateFramework(with(scheduler.info, "dev"), Set.of()));
        assertThat(offers(scheduler)).containsOnlyKeys("dev");
    }

    @Test
    void explainsWhichFieldsCannotChange() {
        FakeFramework scheduler = subscribe("dev");
        scheduler.events.clear();
        scheduler.call(new Call.UpdateFramework(with(scheduler.info, "a b"), Set.of()));
        assertThat(scheduler.take(Event.Refused.class))
                .singleElement()
                .satisfies(refused -> assertThat(refused.message()).contains("'a b' is not a valid role name"));
        FrameworkInfo info = scheduler.info;
        scheduler.call(new Call.UpdateFramework(
                new FrameworkInfo(
                        info.id(),
                        info.name(),
                        "root",
                        info.roles(),
                        info.failoverTimeout(),
                        info.checkpoint(),
                        info.hostname(),
                        info.principal(),
                        info.webuiUrl(),
                        info.capabilities(),
                        info.labels()),
                Set.of()));
        assertThat(scheduler.take(Event.Refused.class))
                .containsExactly(
                        new Event.Refused("Updating 'FrameworkInfo.user' is unsupported: it is '', not 'root'"));
    }

    @Test
    void eachRoleHasItsOwnLimitAndPublicAgentsCountOnlyWhereTheyAreUsed() {
        limit("dev", 2);
        limit("slave_public", 3);
        bench.agent("private", "cpus:8;mem:4096");
        bench.agent("public", PUBLIC);
        FakeFramework scheduler = subscribe("dev", "slave_public", "*");
        scheduler.call(new Call.Suppress(Set.of("*")));
        giveBack(scheduler);
        bench.pass(Duration.ofMillis(200));

        Map<String, Double> offered = new TreeMap<>();
        offers(scheduler).forEach((role, cpus) -> offered.merge(role, cpus, Double::sum));
        assertThat(offered).containsEntry("dev", 2.0).containsEntry("slave_public", 3.0);
        assertThat(used("slave_public")).as("reserved, but not used").isZero();
    }

    private void limit(String role, int cpus) {
        var done = bench.master.changeQuotas(
                Map.of(role, new Quota(Map.of(), Map.of("cpus", new Value.Scalar(cpus * 1000L)))), false);
        bench.time.settle();
        assertThat(done.join()).isEmpty();
    }

    private FakeFramework subscribe(String... roles) {
        FrameworkInfo info = new FrameworkInfo(
                null,
                "marathon",
                "",
                List.of(roles),
                Duration.ofDays(7),
                true,
                "here",
                "",
                "",
                Set.of(Capability.MULTI_ROLE, Capability.PARTITION_AWARE),
                Map.of());
        FakeFramework framework = new FakeFramework(bench, info);
        framework.subscribe();
        return framework;
    }

    private static FrameworkInfo with(FrameworkInfo info, String... roles) {
        return new FrameworkInfo(
                info.id(),
                info.name(),
                info.user(),
                List.of(roles),
                info.failoverTimeout(),
                info.checkpoint(),
                info.hostname(),
                info.principal(),
                info.webuiUrl(),
                info.capabilities(),
                info.labels());
    }

    private static void giveBack(FakeFramework framework) {
        framework.decline(
                Duration.ZERO, framework.takeOffers().stream().map(Offer::id).toArray(OfferId[]::new));
    }

    /** The offered CPUs, by role. */
    private static Map<String, Double> offers(FakeFramework framework) {
        Map<String, Double> offers = new TreeMap<>();
        framework
                .takeOffers()
                .forEach(offer -> offers.merge(offer.role(), offer.resources().amount(Resources.CPUS), Double::sum));
        return offers;
    }

    /** The CPUs of the tasks of a role. */
    private double used(String role) {
        var view = bench.master.view();
        bench.time.settle();
        return view.join().frameworks().stream()
                .flatMap(framework -> framework.tasks().stream())
                .filter(task -> !task.state().terminal() && task.info().role().equals(role))
                .mapToDouble(task -> task.info().resources().amount(Resources.CPUS))
                .sum();
    }
}
