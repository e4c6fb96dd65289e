package io.slipway.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.master.testing.Bench;
import io.slipway.master.testing.FakeAgent;
import io.slipway.master.testing.FakeFramework;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.FrameworkInfo.Capability;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.agent.ToAgent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FrameworksTest {
    private final Bench bench = new Bench();
    private final FakeAgent agent = bench.agent("a1", "cpus:4;mem:1024");

    @Test
    void aResubscribedFrameworkStillHasItsTasks() {
        FakeFramework framework = bench.framework(Duration.ofMinutes(1));
        TaskInfo task = framework.launch("t1");
        framework.disconnect();
        bench.pass(Duration.ofSeconds(50));
        framework.events.clear();
        framework.subscribe();
        assertThat(framework.events.get(0))
                .isInstanceOfSatisfying(
                        Event.Subscribed.class,
                        subscribed -> assertThat(subscribed.frameworkId()).isEqualTo(framework.id()));
        framework.events.clear();
        bench.pass(Duration.ofMinutes(5));
        framework.reconcile();
        assertThat(framework.takeStates()).containsExactly(TaskState.TASK_STAGING);
        assertThat(agent.tasks).containsKey(task.taskId());
    }

    @Test
    void endsAFrameworkAfterItsFailoverTimeoutAndBarsItsId() {
        FakeFramework framework = bench.framework(Duration.ofMinutes(1));
        framework.launch("t1");
        framework.disconnect();
        bench.pass(Duration.ofSeconds(61));
        assertThat(agent.take(ToAgent.ShutdownFramework.class))
                .containsExactly(new ToAgent.ShutdownFramework(framework.id()));
        framework.events.clear();
        framework.subscribe();
        assertThat(framework.events).containsExactly(new Event.Refused("Framework has been removed"));
        assertThat(framework.closed).isEqualTo("Framework has been removed");
        bench.restart();
        framework.subscribe();
        assertThat(framework.closed).as("also refused by the next master").isEqualTo("Framework has been removed");
    }

    @Test
    void endsAFrameworkWithoutFailoverTimeoutAtOnce() {
        FakeFramework framework = bench.framework(Duration.ZERO);
        framework.launch("t1");
        framework.disconnect();
        assertThat(agent.take(ToAgent.ShutdownFramework.class)).hasSize(1);
        assertThat(bench.framework().takeOffer().resources().amount("cpus")).isEqualTo(4);
    }

    @Test
    void aSecondSubscriptionReplacesTheFirst() {
        FakeFramework first = bench.framework();
        FakeFramework second = new FakeFramework(bench, first.info);
        first.events.clear();
        second.subscribe();
        assertThat(first.events).containsExactly(new Event.Refused("Framework failed over"));
        assertThat(first.closed).isNotNull();
        assertThat(second.takeOffers())
                .as("resources offered to the first go to the second")
                .hasSize(1);
        first.call(new Call.Teardown());
        second.reconcile();
        assertThat(second.closed).as("calls of the first have no effect").isNull();
    }

    @Test
    void aSubscribedFrameworkCanChangeItsRoles() {
        FakeFramework framework = bench.framework("a", Duration.ofMinutes(1), Capability.MULTI_ROLE);
        Offer offer = framework.takeOffer();
        framework.call(new Call.UpdateFramework(info(framework, "a", "b"), Set.of("b")));
        assertThat(framework.events).as("a keeps its offer, b is suppressed").isEmpty();
        framework.call(new Call.UpdateFramework(info(framework, "b"), Set.of()));
        assertThat(framework.events.get(0)).isEqualTo(new Event.Rescind(offer.id()));
        assertThat(framework.takeOffer().role()).isEqualTo("b");

        framework.call(new Call.UpdateFramework(info(framework, "-x"), Set.of()));
        bench.restart();
        var view = bench.master.view();
        bench.time.settle();
        assertThat(view.join().frameworks())
                .as("the roles are stored; invalid role names have no effect")
                .singleElement()
                .satisfies(known -> assertThat(known.info().roles()).containsExactly("b"));
    }

    private static FrameworkInfo info(FakeFramework framework, String... roles) {
        FrameworkInfo before = framework.info;
        return new FrameworkInfo(
                before.id(),
                before.name(),
                before.user(),
                List.of(roles),
                before.failoverTimeout(),
                before.checkpoint(),
                before.hostname(),
                before.principal(),
                before.webuiUrl(),
                before.capabilities(),
                before.labels());
    }

    @Test
    void offersOfADisconnectedFrameworkGoToOthers() {
        FakeFramework first = bench.framework();
        FakeFramework second = bench.framework();
        assertThat(second.takeOffers()).isEmpty();
        first.disconnect();
        assertThat(second.takeOffers()).hasSize(1);
    }

    @Test
    void teardownKillsTheTasks() {
        FakeFramework framework = bench.framework();
        framework.launch("t1");
        framework.call(new Call.Teardown());
        assertThat(agent.take(ToAgent.ShutdownFramework.class)).hasSize(1);
        assertThat(framework.closed).contains("it requested its teardown");
        var view = bench.master.view();
        bench.time.settle();
        assertThat(view.join().frameworks()).isEmpty();
        assertThat(view.join().ended())
                .singleElement()
                .satisfies(ended -> assertThat(ended.completed())
                        .extracting(task -> task.state())
                        .containsExactly(TaskState.TASK_KILLED));
    }

    @Test
    void aFrameworkIsInformedOfAnOperatorsTeardown() {
        FakeFramework framework = bench.framework();
        framework.events.clear();
        var done = bench.master.teardown(framework.id());
        var unknown = bench.master.teardown(new FrameworkId("no-such"));
        bench.time.settle();
        assertThat(done.join()).isTrue();
        assertThat(unknown.join()).isFalse();
        assertThat(framework.events).containsExactly(new Event.Refused("Framework has been removed"));
    }

    @Test
    void sendsAHeartbeatEvery15Seconds() {
        FakeFramework framework = bench.framework();
        framework.events.clear();
        bench.pass(Duration.ofSeconds(46));
        assertThat(framework.take(Event.Heartbeat.class)).hasSize(3);
    }

    @Test
    void aNewMasterWaitsForFrameworksWithoutFailoverTimeout() {
        FakeFramework framework = bench.framework(Duration.ZERO);
        framework.launch("t1");
        bench.restart();
        agent.register();
        bench.pass(Duration.ofMinutes(9));
        framework.subscribe();
        assertThat(framework.closed).isNull();
        assertThat(agent.tasks).hasSize(1);
    }

    @Test
    void closesAllConnectionsWhenLeadershipEnds() {
        FakeFramework framework = bench.framework();
        bench.loseLeadership();
        assertThat(framework.closed).isEqualTo("this master lost leadership");
        assertThat(agent.closed).isEqualTo("this master lost leadership");
        agent.register();
        framework.events.clear();
        framework.subscribe();
        assertThat(framework.takeOffers()).hasSize(1);
    }

    @Test
    void closesTheConnectionOfAFailingListener() {
        FakeFramework framework = bench.framework(Duration.ofDays(1));
        framework.failing = true;
        bench.pass(Duration.ofSeconds(17));
        assertThat(framework.closed).contains("was lost");
        assertThat(bench.framework().takeOffers())
                .as("its offers went to another framework")
                .hasSize(1);
    }

    @Test
    void explainsWhyASubscriptionIsRefused() {
        refused(info(List.of("a", "b")), Set.of(), "needs the capability MULTI_ROLE");
        refused(info(List.of()), Set.of(), "name at least one role");
        refused(info(List.of("-x")), Set.of(), "'-x' is not a valid role name");
        refused(info(List.of("a b")), Set.of(), "'a b' is not a valid role name");
        refused(info(List.of("a//b")), Set.of(), "'a//b' is not a valid role name");
        refused(info(List.of("a/*")), Set.of(), "'a/*' is not a valid role name");
        refused(info(List.of("a\u007f")), Set.of(), "is not a valid role name");
    }

    private void refused(FrameworkInfo info, Set<String> suppressed, String words) {
        FakeFramework framework = new FakeFramework(bench, info);
        framework.subscribe();
        assertThat(framework.take(Event.Refused.class))
                .singleElement()
                .satisfies(refused -> assertThat(refused.message()).contains(words));
        assertThat(suppressed).isEmpty();
    }

    private static FrameworkInfo info(List<String> roles) {
        return new FrameworkInfo(null, "bad", "", roles, Duration.ZERO, false, "", "", "", Set.of(), Map.of());
    }
}
