package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Zone;
import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Virtual IPs and names through faults. A leader that forgot the last table would decide differently here: each owner
 * has a later rival that sorts before it, and the names {@code c0} and {@code an} have the same hash.
 */
class VipScenariosTest {
    private static final int ROUNDS = 4;

    /** A new leader waits 75 s for an agent, by a clock that may be fast. */
    private static final Duration AGENT_AWAITED = Duration.ofSeconds(65);

    private World world;
    private Masters masters;
    private NetworkNodes nodes;
    private VipTable first = VipTable.EMPTY;
    private boolean tasksStay;

    @ParameterizedTest
    @MethodSource("io.slipway.simulation.Seeds#few")
    void aFailoverAloneTakesNoBackendAndNoNameAway(long seed) {
        start(seed);
        Set<String> tasks = running("/").keySet();
        for (int round = 0; round < ROUNDS; round++) {
            tasksStay = true;
            long end = world.time().nanoTime() + AGENT_AWAITED.toNanos();
            failOver(seed + round);
            for (int step = 0; step < 100 || !isSettled(); step++) {
                if (world.time().nanoTime() > end) {
                    tasksStay = false;
                    awaitSettled();
                    return;
                }
                world.pass(Duration.ofMillis(100));
                nodes.zones()
                        .forEach(zone -> assertThat(named(zone).keySet())
                                .as("tasks with names")
                                .isEqualTo(tasks));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("io.slipway.simulation.Seeds#few")
    void addressesAndOwnersStayAndAllNodesConvergeToTheRunningTasks(long seed) {
        start(seed);
        FaultRun run = FaultRun.in(world);
        run.startFaults();
        for (int round = 0; round < ROUNDS; round++) {
            MasterNode leader = masters.leader();
            if (leader != null) {
                var unused =
                        leader.put("/web", "{\"instances\":" + world.faults().below(5) + "}");
            }
            if (round % 2 == 0) {
                world.agents().stream()
                        .filter(agent -> agent.tasks().anyMatch(SimulatedTask::serves))
                        .findFirst()
                        .ifPresent(SimulatedAgent::losePower);
            }
            run.failSome();
            world.pass(world.faults().between(10, 30_000));
        }
        run.endFaults();
        put("/web", "c0", 3);
        awaitSettled();
    }

    private void start(long seed) {
        world = new World(seed, Masters.Plan.of(3));
        masters = world.masters();
        world.setEventsPerCheck(50);
        world.addAgents(3, "cpus:4;mem:4096;ports:[31000-31999]");
        nodes = new NetworkNodes(world, this::check);
        put("/web", "c0", 3);
        put("/suspended", "idle", 0);
        awaitSettled();
        put("/api", "an", 1);
        put("/rival-a", "c0", 1);
        put("/rival-b", "idle", 1);
        world.until("all tasks run", () -> running("/").size() == 6, Duration.ofMinutes(10));
        world.pass(Duration.ofSeconds(2));
        awaitSettled();
        first = nodes.tables().iterator().next();
        assertThat(first.vips().values()).extracting(Vip::owner).containsExactly("/api", "/web", "/suspended");
    }

    private void put(String app, String vip, int instances) {
        masters.killBudget().allow(app, 1_000);
        masters.reliably(leader -> leader.put(app, """
                {"cmd":"serve","cpus":1,"instances":%d,"maxLaunchDelaySeconds":10,
                 "portDefinitions":[{"port":0,"labels":{"VIP_0":"/%s:80"}}]}""".formatted(instances, vip)));
    }

    private void failOver(long turn) {
        Faults faults = world.faults();
        MasterNode leader = masters.leader();
        switch (Math.floorMod(turn, 5)) {
            case 0 -> leader.crash();
            case 1 -> leader.stop();
            case 2 -> masters.losePower();
            case 3 -> leader.stall(faults.between(3_000, 10_000));
            default -> masters.cut(leader, true, true);
        }
        masters.nodes().forEach(node -> node.stallOneLoop(faults.between(1, 6_000)));
        var unused = world.time().after(faults.between(500, 8_000), masters::repair);
    }

    private void check(String node, VipTable table) {
        for (Vip before : first.vips().values()) {
            Vip now = table.vips().get(before.key());
            assertThat(now)
                    .as("address and owner of %s on %s", before.name(), node)
                    .isNotNull()
                    .extracting(Vip::address, Vip::owner)
                    .containsExactly(before.address(), before.owner());
            if (tasksStay) {
                assertThat(now.serving())
                        .as("backends of %s on %s", before.name(), node)
                        .isEqualTo(before.serving());
            }
        }
    }

    private void awaitSettled() {
        world.until("all nodes have exactly the running tasks", this::isSettled, Duration.ofMinutes(30));
    }

    private boolean isSettled() {
        return masters.isIdle()
                && world.agents().stream().allMatch(SimulatedAgent::isRegistered)
                && running("/web").size() == 3
                && nodes.zones().size() == masters.nodes().size()
                && nodes.zones().stream().allMatch(zone -> named(zone).equals(running("/")))
                && nodes.tables().stream()
                        .allMatch(table -> !table.vips().isEmpty()
                                && table.vips().values().stream()
                                        .allMatch(vip -> served(vip).equals(running(vip.owner()))));
    }

    /** The addresses of the tasks that really run at or below a path. */
    private Map<String, List<String>> running(String path) {
        Map<String, List<String>> tasks = new HashMap<>();
        for (SimulatedAgent agent : world.agents()) {
            agent.tasks()
                    .filter(SimulatedTask::serves)
                    .map(task -> task.info().taskId().value())
                    .filter(id -> id.startsWith(path.substring(1)))
                    .forEach(id -> tasks.put(id, List.of(NetworkNodes.address(agent.hostname()))));
        }
        return tasks;
    }

    private static Map<String, List<String>> named(Zone zone) {
        return zone.tasks().stream().filter(zone::lists).collect(Collectors.toMap(Entry.Task::id, zone::addresses));
    }

    private static Map<String, List<String>> served(Vip vip) {
        return vip.serving().stream().collect(Collectors.toMap(Backend::task, backend -> List.of(backend.ip())));
    }
}
