package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.json.Json;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.Task;
import io.slipway.services.run.PlanEngine;
import io.slipway.simulation.log.Flaw;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes of a stateful service that are lost with their machine, or paused, while masters fail. */
@SlowTest
class LostServiceNodesTest {
    private static final int NODES = 3;
    private static final Duration LIMIT = Duration.ofHours(2);
    private static final Duration LOST_AFTER = Duration.ofMinutes(20);

    private final World world = new World(11, new Masters.Plan(3, false, Flaw.NONE));

    private void start() {
        world.addAgents(4, "cpus:4;mem:1024;disk:1000;ports:[31000-31999]");
        world.masters().killBudget().allow("/db", NODES);
        String plans = "{\"replace-lost\":{\"after-seconds\":" + LOST_AFTER.toSeconds() + "}}";
        String app = "{\"cmd\":\"run\",\"cpus\":1,\"mem\":64,\"instances\":" + NODES + ",\"labels\":"
                + Json.object().put("SLIPWAY_SERVICE_PLANS", plans) + ",\"constraints\":[[\"hostname\",\"UNIQUE\"]],"
                + "\"container\":{\"type\":\"MESOS\",\"volumes\":[{\"containerPath\":\"data\",\"mode\":\"RW\","
                + "\"persistent\":{\"size\":10}}]},\"portDefinitions\":[{\"port\":0,\"name\":\"health\"}]}";
        world.until("a master leads", () -> world.masters().leader() != null, LIMIT);
        var unused = leader().put("/db", app);
        world.until("all nodes run", () -> running().size() == NODES, LIMIT);
    }

    private MasterNode leader() {
        return Objects.requireNonNull(world.masters().leader(), "nobody leads");
    }

    private List<Task> running() {
        MasterNode leader = world.masters().leader();
        return leader == null
                ? List.of()
                : leader.apps().tasks(PathId.absolute("/db")).stream()
                        .filter(task -> task.isRunning() && !task.paused())
                        .toList();
    }

    private SimulatedAgent agentOf(Task task) {
        return world.agents().stream()
                .filter(agent -> agent.hostname().equals(task.host()))
                .findFirst()
                .orElseThrow();
    }

    private void failOver() {
        MasterNode leader = leader();
        leader.crash();
        leader.startAfter(Duration.ofSeconds(20));
        world.until("another master leads", () -> world.masters().leader() != null, LIMIT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNodeWhoseMachineDoesNotReturnIsReplaced(boolean leaderFails) {
        start();
        List<Task> before = running();
        Task lost = before.get(1);
        SimulatedAgent machine = agentOf(lost);
        machine.losePower();
        if (leaderFails) {
            world.pass(Duration.ofMinutes(10));
            failOver();
        }
        world.pass(LOST_AFTER.minusSeconds(30));
        assertThat(running()).as("it may still return").hasSize(NODES - 1);
        world.until("the node is replaced", () -> running().size() == NODES, LIMIT);
        assertThat(running()).extracting(Task::host).doesNotContain(lost.host());
        assertThat(running())
                .extracting(Task::id)
                .contains(before.get(0).id(), before.get(2).id());

        machine.start();
        world.pass(Duration.ofMinutes(10));
        assertThat(running()).hasSize(NODES);
        assertThat(machine.alive()).as("its old task does not return").isEmpty();
    }

    @Test
    void aPausedNodeStaysPausedWhateverFails() {
        start();
        Task node = running().get(1);
        pause(true);
        world.until("it is paused", () -> running().size() == NODES - 1, LIMIT);
        failOver();
        SimulatedAgent machine = agentOf(node);
        machine.losePower();
        var unused = world.time().after(Duration.ofMinutes(1), machine::start);
        world.pass(Duration.ofHours(1));
        assertThat(running()).hasSize(NODES - 1);
        assertThat(leader().apps().tasks(PathId.absolute("/db")))
                .filteredOn(Task::paused)
                .singleElement()
                .satisfies(idle -> {
                    assertThat(idle.host()).isEqualTo(node.host());
                    assertThat(idle.localVolumes()).isEqualTo(node.localVolumes());
                    assertThat(idle.isRunning()).isTrue();
                });
        pause(false);
        world.until("it runs again", () -> running().size() == NODES, LIMIT);
    }

    private void pause(boolean pause) {
        Function<PlanEngine, ?> request = plans ->
                plans.state("/db").thenCompose(state -> plans.pauses().pause(state.orElseThrow(), 1, pause, false));
        var unused = request.apply(leader().plans());
    }
}
