package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.marathonapi.PathId;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.operations.VolumeOperations;
import io.slipway.simulation.SimulatedDisks.Bug;
import io.slipway.simulation.SimulatedDisks.Data;
import io.slipway.simulation.TransferClient.Outcome;
import io.slipway.testing.RandomSeeds;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One fault after each request of a transfer to an agent. The rules of {@link SimulatedDisks} and {@link TransferClient}
 * hold, the transfer says what it has done, and the volume's user runs again.
 */
class TransferScenariosTest {
    private static final PathId APP = PathId.absolute("/shop/store");

    private enum Fault {
        NONE,
        ANSWER_LOST,
        CANCELLED,
        CLIENT_GONE,
        AGENT_RESTARTS,
        POWER_FAILS,
        AGENT_CUT_OFF,
        LEADER_CRASHES,
        /** Its records reach the others, which commit them, but it never learns that. */
        LEADER_DEAF
    }

    static LongStream seeds() {
        return RandomSeeds.of(RandomSeeds.fixed(1, 1, 8), RandomSeeds.isLong() ? 2 : 0);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @SlowTest
    void noFaultLosesDataOrLeavesATransferRunning(long seed) {
        Scenario scenario = new Scenario(seed);
        for (String kind : List.of("move", "restore", "backup")) {
            for (Fault fault : Fault.values()) {
                int request = 1;
                while (scenario.run(kind, fault, request) && fault != Fault.NONE) {
                    request++;
                }
            }
        }
        assertThat(scenario.seen)
                .contains(
                        "move done",
                        "move unchanged",
                        "move uncertain",
                        "move unknown",
                        "restore done",
                        "restore unchanged",
                        "restore uncertain",
                        "backup done",
                        "backup unchanged");
    }

    @Test
    void theDeletionOfTheOnlyCopyIsDetected() {
        Scenario scenario = new Scenario(1);
        scenario.disks.bug = Bug.INSTALLS_NOTHING;

        assertThatThrownBy(() -> scenario.run("move", Fault.NONE, 1)).hasMessageContaining("the only complete copy");
    }

    @Test
    void aTransferWithoutEndIsDetected() {
        Scenario scenario = new Scenario(1);
        scenario.disks.bug = Bug.NEVER_ENDS_INSTALLING;

        assertThatThrownBy(() -> scenario.run("move", Fault.NONE, 1))
                .hasMessageContaining("this transfer does not end");
    }

    /** An app with two volumes, which move together. */
    private static final class Scenario {
        final CombinedCluster cluster;
        final World world;
        final SimulatedDisks disks;
        final TransferClient client;
        final Set<String> seen = new TreeSet<>();
        int requests;
        int outages;

        Scenario(long seed) {
            cluster = new CombinedCluster(seed);
            world = cluster.world;
            disks = new SimulatedDisks(world);
            client = new TransferClient(cluster, disks, this::pass);
            world.masters().killBudget().allow("/shop/store", 10_000);
            world.agents().forEach(agent -> agent.checkLaunches(task -> disks.write(agent, task)));
            String app = """
                    {"id":"/shop/store","cmd":"store","cpus":1,"mem":32,"backoffSeconds":0,"container":{"type":"MESOS","volumes":[
                     {"containerPath":"data","named":{"name":"data","size":5}},{"containerPath":"index","named":{"name":"index","size":5}}]}}""";
            assertThat(cluster.send("POST", "/v2/apps", app).status()).isEqualTo(201);
            settle();
        }

        private void pass() {
            world.pass(Duration.ofMillis(200));
            cluster.processes()
                    .forEach(process ->
                            disks.write(process.agent(), process.task().info()));
        }

        /** Returns whether the transfer has made so many requests. */
        boolean run(String kind, Fault fault, int afterRequest) {
            VolumeLocation before = volume();
            Data data = disks.expected(before.persistenceId()).orElseThrow();
            Data restored = new Data(data.path(), data.write() + 1_000);
            cluster.story.clear();
            requests = 0;
            disks.losesAnswer = agent -> ++requests == afterRequest && inject(fault, agent);
            try {
                Outcome outcome = client.run(kind, before, restored.archive());
                disks.losesAnswer = agent -> false;
                settle();
                check(kind, fault, outcome, before, restored);
            } catch (AssertionError e) {
                throw new AssertionError(
                        kind + " with " + fault + " after request " + afterRequest + ": " + e.getMessage() + "\n"
                                + cluster.story,
                        e);
            }
            return requests >= afterRequest;
        }

        private void check(String kind, Fault fault, Outcome outcome, VolumeLocation before, Data restored) {
            VolumeLocation after = volume();
            boolean moved = !after.agentId().equals(before.agentId());
            boolean replaced =
                    disks.expected(after.persistenceId()).orElseThrow().write() >= restored.write();
            String said = !outcome.state().equals("failed")
                    ? outcome.state()
                    : outcome.message().endsWith("is unchanged") ? "unchanged" : "uncertain";
            seen.add(kind + " " + said);
            assertThat(fault != Fault.NONE || outcome.isDone())
                    .as("done without a fault")
                    .isTrue();
            if (outcome.isDone()) {
                assertThat(moved).as("moved").isEqualTo(kind.equals("move"));
                assertThat(replaced).as("restored").isEqualTo(kind.equals("restore"));
                assertThat(outcome.downloaded()).matches(kind.equals("backup") ? "data \\d+ end" : "");
            } else if (said.matches("unchanged|refused")) {
                assertThat(moved || replaced).as("changed").isFalse();
            }
            if (fault == Fault.NONE || fault == Fault.CANCELLED) {
                // The agent may finish installing a copy after it was told to delete that. The copy is an orphan then.
                assertThat(disks.leftovers())
                        .as("what it has left on the agents")
                        .hasSizeLessThanOrEqualTo(outcome.isDone() ? 0 : 1)
                        .noneMatch(one -> one.startsWith("a session"));
            }
            disks.dropLeftovers();
        }

        /** Returns whether the answer is lost. */
        private boolean inject(Fault fault, SimulatedAgent agent) {
            MasterNode leader = cluster.leader().orElseThrow().node();
            switch (fault) {
                case NONE, ANSWER_LOST -> {}
                case CANCELLED -> client.cancel();
                case CLIENT_GONE -> client.fallSilent();
                case AGENT_RESTARTS -> outage(agent::crash, agent::start);
                case POWER_FAILS -> outage(agent::losePower, agent::start);
                case AGENT_CUT_OFF ->
                    outage(
                            () -> agent.connections().partition(true),
                            () -> agent.connections().partition(false));
                case LEADER_CRASHES -> outage(leader::crash, leader::start);
                case LEADER_DEAF -> outage(() -> world.masters().cut(leader, true, false), world.masters()::repair);
            }
            return fault == Fault.ANSWER_LOST;
        }

        /** It begins a moment later, so that it may hit the decisions between two requests. */
        private void outage(Runnable begin, Runnable end) {
            outages++;
            var unused = world.time().after(world.faults().between(0, 20), begin);
            unused = world.time().after(world.faults().between(100, 8_000), () -> {
                end.run();
                outages--;
            });
        }

        private void settle() {
            await("the outage ends", () -> outages == 0);
            await("all agents are back", () -> world.agents().stream().allMatch(SimulatedAgent::isRegistered));
            await(
                    "a leader knows that the app runs",
                    () -> cluster.ask(leader -> leader.node().master().fleet())
                                    .filter(fleet -> fleet.agents().size()
                                            == world.agents().size())
                                    .isPresent()
                            && cluster.leader().stream()
                                    .flatMap(leader -> leader.node().apps().tasks(APP).stream())
                                    .anyMatch(task -> task.state().equals("TASK_RUNNING")
                                            && cluster.processes().stream()
                                                    .anyMatch(process -> process.id()
                                                                    .equals(task.id())
                                                            && process.task().serves())));
        }

        private VolumeLocation volume() {
            return world
                    .masters()
                    .reliably(leader -> cluster.parts(leader).scheduler().volumes(VolumeOperations::inventory))
                    .volumes()
                    .stream()
                    .map(VolumeOperations.Known::location)
                    .filter(one -> one.names().contains("/shop/data"))
                    .findFirst()
                    .orElseThrow();
        }

        private void await(String what, BooleanSupplier condition) {
            for (int round = 0; !condition.getAsBoolean(); round++) {
                assertThat(round).withFailMessage("timeout: " + what).isLessThan(1_500);
                pass();
            }
        }
    }
}
