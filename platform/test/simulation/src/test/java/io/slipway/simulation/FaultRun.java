package io.slipway.simulation;

import io.slipway.simulation.log.CrashPoints.Place;
import io.slipway.simulation.log.Flaw;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A run with random faults in a cluster with several masters, after which the cluster must become stable. */
final class FaultRun {
    private static final String AGENT = "cpus:4;mem:1024;ports:[31000-31999]";

    private final World world;
    private final Masters masters;
    private final Faults faults;
    private final int tasks;
    private final int rounds;
    private final int agentsAtOnce;
    private final double tasksFail;

    private FaultRun(World world, int agents, int tasks, int rounds) {
        this.world = world;
        this.masters = world.masters();
        this.faults = world.faults();
        this.tasks = tasks;
        this.rounds = rounds;
        this.agentsAtOnce = Math.max(1, agents / 20);
        this.tasksFail = agents > 20 ? 0.01 : 0.1;
        world.addAgents(agents, AGENT);
    }

    /** Uses three or five masters, depending on the seed. */
    static FaultRun of(long seed) {
        return new FaultRun(new World(seed, Masters.Plan.of(seed % 4 == 0 ? 5 : 3)), 4, 7, 25);
    }

    /** Uses many agents, of which one in twenty can fail at the same time. Takes some hundred simulated seconds. */
    static FaultRun ofFleet(long seed, int agents) {
        return new FaultRun(new World(seed, Masters.Plan.of(seed % 2 == 0 ? 5 : 3)), agents, agents / 2, 20);
    }

    /** Uses a log with an injected bug. */
    static FaultRun flawed(long seed, Flaw flaw) {
        return new FaultRun(new World(seed, new Masters.Plan(3, true, flaw)), 3, 7, 25);
    }

    /** Only the faults, for a scenario with its own agents and apps. */
    static FaultRun in(World world) {
        return new FaultRun(world, 0, 0, 0);
    }

    World world() {
        return world;
    }

    /** @throws AssertionError at the first violation of a rule */
    void run() {
        startFaults();
        for (int i = 0; i < rounds; i++) {
            world.pass(faults.between(10, 20_000));
            masters.create();
            if (faults.chance(0.3)) {
                masters.scale(faults.below(tasks + 1));
            }
            failSome();
        }
        awaitStable();
    }

    /** From now on messages are late, lost and repeated, and tasks fail. */
    void startFaults() {
        faults.start(200, 0.1);
        faults.lose(0.05);
        world.agents().forEach(agent -> agent.setCrashChance(tasksFail));
    }

    /** A master and agents fail, and some earlier faults end. */
    void failSome() {
        MasterNode node = masters.nodes().get(faults.below(masters.nodes().size()));
        mastersFail(faults.chance(0.5) ? masters.leader() : node);
        for (int failing = 0; failing < agentsAtOnce; failing++) {
            agentsFail(world.agents().get(faults.below(world.agents().size())), node);
        }
        repairSome();
    }

    void endFaults() {
        world.agents().forEach(agent -> {
            agent.setCrashChance(0);
            agent.connections().partition(false);
            masters.nodes().forEach(node -> agent.connections().partitionFrom(node, false));
            agent.start();
        });
        faults.stop();
        masters.repair();
    }

    private void mastersFail(@Nullable MasterNode node) {
        if (node == null) {
            return;
        }
        switch (faults.below(10)) {
            case 0, 1 -> {
                node.crash();
                node.startAfter(faults.between(10, 60_000));
            }
            case 2 -> {
                node.stop();
                node.startAfter(faults.between(1_000, 30_000));
            }
            case 3 -> node.stall(faults.between(100, 20_000));
            case 4 -> node.failDisk();
            case 5 -> masters.cut(node, true, true);
            case 6 -> masters.cut(node, true, false);
            case 7 -> masters.cut(node, false, true);
            case 8 -> losePower();
            default -> masters.slowDisk(node.number(), faults.below(500));
        }
    }

    /** All masters lose power at the same time: now, or, with slow disks, at a random step of the log. */
    private void losePower() {
        Place[] places = Place.values();
        int place = faults.below(2 * places.length);
        if (place < places.length) {
            masters.nodes().forEach(node -> masters.slowDisk(node.number(), faults.below(1_000)));
            masters.losePowerAt(places[place]);
        } else {
            masters.losePower();
        }
    }

    private void agentsFail(SimulatedAgent agent, MasterNode node) {
        switch (faults.below(6)) {
            case 0 -> agent.connections().breakOff();
            case 1 -> agent.connections().partition(true);
            case 2 -> agent.connections().partitionFrom(node, faults.chance(0.6));
            case 3 -> {
                if (agent.isUp()) {
                    agent.crash();
                } else {
                    agent.start();
                }
            }
            default -> {
                // no fault of agents this time
            }
        }
    }

    private void repairSome() {
        if (faults.chance(0.3)) {
            masters.repair();
        }
        world.agents().forEach(agent -> {
            if (faults.chance(0.3)) {
                agent.connections().partition(false);
                agent.start();
            }
        });
    }

    /** Ends all faults. The cluster must reach the last requested state. */
    private void awaitStable() {
        endFaults();
        masters.scaleReliably(tasks);
        SeveralMastersTest.settled(world, tasks);
        world.until(
                "every report delivered", () -> world.history().undelivered().isEmpty(), Duration.ofHours(1));
    }
}
