package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Resources;
import io.slipway.simulation.log.Flaw;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each check of the simulation detects a log or a master with an injected bug. */
class BrokenDoublesTest {
    private static final int SEEDS = 40;

    /** The first seed is one that has found the flaw. Changes of the simulation can make others necessary. */
    @ParameterizedTest
    @CsvSource({
        "VOTES_TWICE,            4, both lead in term",
        "ACKNOWLEDGES_ALONE,     1, acknowledged",
        "ACKNOWLEDGES_UNFLUSHED, 7, acknowledged",
        "SKIPS_USERS_WRITES,     4, does not have it",
        "SKIPS_AGENTS,           9, the state of member",
    })
    @SlowTest
    void detectsBugsOfTheLog(Flaw flaw, long first, String message) {
        List<String> detected = new ArrayList<>();
        long end = first + SEEDS;
        for (long seed = first; seed < end && detected.stream().noneMatch(one -> one.contains(message)); seed++) {
            System.out.println("searching " + flaw + " with seed " + seed);
            try {
                if (flaw == Flaw.ACKNOWLEDGES_UNFLUSHED) {
                    losePowerAfterWrites(new World(seed, new Masters.Plan(3, true, flaw)));
                } else {
                    FaultRun.flawed(seed, flaw).run();
                }
            } catch (AssertionError | IllegalStateException e) {
                detected.add(String.valueOf(e.getMessage()));
            }
        }
        assertThat(detected).anySatisfy(error -> assertThat(error).contains(message));
    }

    /** Random faults hit this moment too rarely. */
    private static void losePowerAfterWrites(World world) {
        Masters masters = world.masters();
        masters.scaleReliably(0);
        masters.nodes().forEach(node -> masters.slowDisk(node.number(), node.leads() ? 0 : 500));
        for (int i = 0; i < 10; i++) {
            masters.create();
            world.pass(Duration.ofMillis(30));
        }
        masters.losePower();
        world.pass(Duration.ofMinutes(1));
    }

    /** Starts a cluster with changed messages of the masters, and scales to six tasks. */
    private static World world(Tamper tamper) {
        World world = new World(7, Masters.Plan.of(3));
        world.network().setTamper(tamper);
        world.addAgents(3, "cpus:4;mem:1024;ports:[31000-31999]");
        world.masters().scaleReliably(6);
        return world;
    }

    private static void detected(World world, String message) {
        assertThatThrownBy(() -> world.pass(Duration.ofMinutes(10)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(message)
                .hasMessageContaining("seed 7, step ");
    }

    @Test
    void detectsATaskOnTwoAgents() {
        List<ToAgent> runs = new ArrayList<>();
        detected(
                world(new Tamper() {
                    @Override
                    public List<ToAgent> toAgent(ToAgent message) {
                        if (message instanceof ToAgent.Run) {
                            runs.add(message);
                        }
                        return message instanceof ToAgent.Ping && !runs.isEmpty()
                                ? List.of(message, runs.get(0))
                                : List.of(message);
                    }
                }),
                "is started on");
    }

    @Test
    void detectsAnOvercommittedAgent() {
        World world = world(Tamper.NOTHING);
        world.agents().forEach(agent -> agent.has(Resources.parse("cpus:1;mem:1024;ports:[31000-31999]")));
        detected(world, "its tasks use");
    }

    @Test
    void detectsATaskKilledWithoutAReason() {
        List<ToAgent.Run> runs = new ArrayList<>();
        detected(
                world(new Tamper() {
                    @Override
                    public List<ToAgent> toAgent(ToAgent message) {
                        if (message instanceof ToAgent.Run run) {
                            runs.add(run);
                        } else if (message instanceof ToAgent.Ping && !runs.isEmpty()) {
                            ToAgent.Run run = runs.get(0);
                            return List.of(
                                    message,
                                    new ToAgent.Kill(
                                            run.framework().id(), run.task().taskId(), null));
                        }
                        return List.of(message);
                    }
                }),
                "was killed without a reason");
    }

    @Test
    void detectsAnUnknownStatusUpdate() {
        detected(
                world(new Tamper() {
                    @Override
                    public List<Event> toFramework(Event event) {
                        return event instanceof Event.Update update
                                        && update.status().uuid() != null
                                ? List.of(new Event.Update(update.status().withUuid(new UUID(1, 2))))
                                : List.of(event);
                    }
                }),
                "before an earlier one");
    }

    @Test
    void detectsAStuckDeployment() {
        World world = world(new Tamper() {
            @Override
            public List<ToAgent> toAgent(ToAgent message) {
                return message instanceof ToAgent.Run ? List.of() : List.of(message);
            }
        });
        assertThatThrownBy(() ->
                        world.until("six run", () -> world.masters().running().size() == 6, Duration.ofMinutes(5)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("seed 7: timeout after PT5M: six run");
    }
}
