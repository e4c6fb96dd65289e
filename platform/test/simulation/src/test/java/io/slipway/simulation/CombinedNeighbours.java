package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.lending.Eviction;
import io.slipway.allocator.Quota;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.resources.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * Other teams in a {@link CombinedRun}, which fill the cluster with priorities and borrowers, and the rules for them.
 */
final class CombinedNeighbours {
    private static final PathId FILL = PathId.absolute("/batch/fill");
    private static final PathId STORE = PathId.absolute("/batch/store");
    private static final PathId SMALL = PathId.absolute("/small/app");
    private static final List<String> GROUPS = List.of("batch", "small", "urgent");
    private static final int FILL_MINIMUM = 6;

    /** For this long the scheduler may count on a task that has crashed with its machine. */
    private static final Duration UNNOTICED = Duration.ofMinutes(3);

    private final CombinedCluster cluster;
    private final Faults dice;
    private Instant crashedAt = Instant.EPOCH;
    private double ownersUse = 0.2;
    private int preemptions;
    private int evictions;

    CombinedNeighbours(CombinedCluster cluster) {
        this.cluster = cluster;
        this.dice = cluster.world.faults();
    }

    static boolean owns(String task) {
        return GROUPS.stream().anyMatch(task::startsWith);
    }

    int preemptions() {
        return preemptions;
    }

    int evictions() {
        return evictions;
    }

    private int send(String method, String path, String json) {
        return cluster.send(method, path, json.replace('\'', '"')).status();
    }

    private void create(String path, String json) {
        assertThat(send("POST", path, json)).isEqualTo(201);
    }

    private void app(Object id, double capacity, String fields) {
        create(
                "/v2/apps",
                "{'id':'%s','cmd':'work','maxLaunchDelaySeconds':10,'upgradeStrategy':{'minimumHealthCapacity':%s},%s}"
                        .formatted(id, capacity, fields));
    }

    void install() {
        cluster.world.masters().killBudget().watch(this::killed);
        GROUPS.forEach(group -> create("/v2/groups", "{'id':'/" + group + "','enforceRole':true}"));
        Quota guarantee = new Quota(Map.of(Resources.CPUS, Value.Scalar.of(1)), Map.of());
        assertThat(cluster.ask(leader -> leader.node().master().changeQuotas(Map.of("small", guarantee), false)))
                .contains("");
        app(SMALL, 0, "'priority':0,'cpus':0.1,'instances':3");
        app(
                STORE,
                0,
                "'priority':0,'cpus':1,'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':10}}]}");
        app(FILL, 0.5, "'priority':10,'cpus':1,'mem':600,'instances':" + 2 * FILL_MINIMUM);
        app("/batch/backlog", 0, "'priority':5,'cpus':0.7,'instances':40");
        app("/urgent/api", 1, "'priority':900,'cpus':1.5,'instances':0,'constraints':[['hostname','MAX_PER','2']]");
        create(
                "/v1/jobs",
                "{'id':'batch.crunch','labels':{'%s':'20000'},'run':{'cmd':'work','cpus':2,'priority':20}}"
                        .formatted(SimulatedTask.LIFETIME_LABEL));
    }

    void lend() {
        SimulatedLending.Load load = new SimulatedLending.Load() {
            @Override
            public SimulatedLending.Use wanted(TaskInfo task) {
                double share = Revocable.isIn(task.resources()) ? 1 : ownersUse;
                Resources size = Revocable.plain(task.resources());
                return new SimulatedLending.Use(
                        share * size.amount(Resources.CPUS), share * size.amount(Resources.MEM));
            }

            @Override
            public void evicted(TaskInfo task, double cpuSeconds, Eviction.Cause cause) {
                assertThat(Revocable.isIn(task.resources()))
                        .as("the evicted %s has borrowed", task.taskId())
                        .isTrue();
                evictions++;
            }
        };
        cluster.world.agents().forEach(agent -> agent.lend(load, Duration.ofSeconds(5)));
        app("/batch/borrower", 0, "'revocable':true,'cpus':1,'mem':900,'instances':16");
    }

    void changeDemand() {
        switch (dice.below(6)) {
            case 0 -> send("POST", "/v1/jobs/batch.crunch/runs", "{}");
            case 1 -> send("POST", "/v2/apps" + FILL + "/restart?force=true", "");
            case 2 -> send("PATCH", "/v2/apps" + SMALL + "?force=true", "{'instances':" + dice.below(7) + "}");
            default -> send("PATCH", "/v2/apps/urgent/api?force=true", "{'instances':" + dice.below(10) + "}");
        }
    }

    void changeUse() {
        ownersUse = dice.chance(0.5) ? 0.2 : 1;
        cluster.note("tasks use " + ownersUse + " of what they have booked");
    }

    /** A task or a machine has crashed. */
    void crashed() {
        crashedAt = cluster.world.time().now();
    }

    private void killed(TaskId task) {
        String id = task.value();
        if (owns(id)) {
            cluster.world.masters().killBudget().allowOneLike(task);
        }
        if (!isPreempted(task)) {
            return;
        }
        preemptions++;
        assertThat(id)
                .as("a victim has a priority, no volume, and more than its guarantee")
                .startsWith("batch")
                .doesNotStartWith(STORE.safe());
        if (id.startsWith(FILL.safe()) && cluster.world.time().now().isAfter(crashedAt.plus(UNNOTICED))) {
            assertThat(running(FILL))
                    .as("instances of %s after %s was preempted", FILL, id)
                    .isGreaterThanOrEqualTo(FILL_MINIMUM);
        }
    }

    private boolean isPreempted(TaskId task) {
        return cluster.world.history().hasNotice(task, cluster.world.time().now());
    }

    private long running(PathId app) {
        return cluster.processes().stream()
                .filter(process -> process.isOf(app) && !process.task().isEnding())
                .count();
    }

    /**
     * With all agents back and a steady demand, preemption and eviction come to rest, and the guarantee is served
     * although higher priorities wait. Then the neighbours leave.
     *
     * @param pass lets seconds pass
     */
    void settle(IntConsumer pass) {
        int minutes = 0;
        for (int before = -1; before != preemptions + evictions || minutes < 2; minutes++) {
            assertThat(minutes)
                    .as("minutes in which tasks were preempted or evicted without a change")
                    .isLessThan(6);
            before = preemptions + evictions;
            pass.accept(60);
        }
        assertThat(running(SMALL))
                .as("instances within a guarantee")
                .isEqualTo(cluster.leader()
                        .orElseThrow()
                        .node()
                        .apps()
                        .root()
                        .app(SMALL)
                        .orElseThrow()
                        .instances());
        GROUPS.forEach(group -> assertThat(send("DELETE", "/v2/groups/" + group + "?force=true", ""))
                .isEqualTo(200));
    }
}
