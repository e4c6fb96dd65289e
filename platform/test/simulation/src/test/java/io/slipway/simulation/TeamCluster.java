package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.allocator.Quota;
import io.slipway.marathonapi.PathId;
import io.slipway.master.journal.Deactivation;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import io.slipway.scheduler.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A {@link CombinedCluster} with the teams shop and bank, and the steps of their scenarios. Each agent has 6 CPUs. */
final class TeamCluster {
    final CombinedCluster cluster;

    TeamCluster(long seed) {
        cluster = new CombinedCluster(seed);
        cluster.world.masters().killBudget().watch(cluster.world.masters().killBudget()::allowOneLike);
        for (String team : List.of("shop", "bank")) {
            send("POST", "/v2/groups", "{'id':'/" + team + "','enforceRole':true}");
            limit(team, 5);
        }
    }

    void send(String method, String path, String json) {
        assertThat(cluster.send(method, path, json.replace('\'', '"')).status())
                .as(() -> cluster.story.toString())
                .isBetween(200, 202);
    }

    void put(String app, String fields) {
        send("PUT", "/v2/apps" + app + "?force=true", "{'cmd':'work'," + fields + "}");
        pass(8);
    }

    void limit(String team, double cpus) {
        Quota quota = new Quota(Map.of(), Map.of(Resources.CPUS, Value.Scalar.of(cpus)));
        assertThat(cluster.ask(leader -> leader.node().master().changeQuotas(Map.of(team, quota), false)))
                .contains("");
        cluster.world.setMaxResources(team, Resources.scalar(Resources.CPUS, cpus));
    }

    Scheduler scheduler() {
        return cluster.leader().orElseThrow().scheduler();
    }

    SimulatedAgent agent(int number) {
        return cluster.world.agents().get(number);
    }

    void drain(int... agents) {
        for (int number : agents) {
            assertThat(cluster.ask(leader -> leader.node()
                            .master()
                            .deactivate(
                                    agent(number).id(),
                                    now -> new Deactivation(new Deactivation.Drain(now, null, false, null, 4), false))))
                    .contains(true);
        }
    }

    void activate(int... agents) {
        for (int number : agents) {
            assertThat(cluster.ask(leader ->
                            leader.node().master().reactivate(agent(number).id())))
                    .contains(true);
        }
    }

    /** Starts all instances on the first agent, and then opens the others. */
    void crowd(String app, String fields) {
        drain(1, 2, 3);
        put(app, fields);
        activate(1, 2, 3);
    }

    void pass(int seconds) {
        cluster.world.pass(Duration.ofSeconds(seconds));
    }

    List<Integer> counts(String app) {
        return cluster.instancesByAgent(PathId.absolute(app));
    }

    int serving(String app) {
        return counts(app).stream().mapToInt(count -> count).sum();
    }

    List<String> tasks() {
        return cluster.processes().stream().map(CombinedCluster.Running::id).toList();
    }

    /** Lets time pass, and returns the fewest instances of the app that served meanwhile. */
    int fewestDuring(String app, int seconds) {
        int fewest = serving(app);
        for (int step = 0; step < 20 * seconds; step++) {
            cluster.world.pass(Duration.ofMillis(50));
            fewest = Math.min(fewest, serving(app));
        }
        return fewest;
    }

    /** From now on the tasks of an app fail on this agent as soon as they arrive. */
    void failLaunches(int number, String app) {
        agent(number).checkLaunches(task -> {
            if (task.taskId().value().startsWith(PathId.absolute(app).safe())) {
                var unused = cluster.world
                        .time()
                        .after(
                                Duration.ofMillis(1),
                                () -> agent(number)
                                        .tasks()
                                        .filter(one -> one.info().equals(task))
                                        .toList()
                                        .forEach(SimulatedTask::fail));
            }
        });
    }
}
