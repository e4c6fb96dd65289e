package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.endpoints.UsageFeed;
import io.slipway.jobs.state.JobsState;
import io.slipway.marathonapi.PathId;
import io.slipway.master.health.NodeHealth;
import io.slipway.master.view.MasterView;
import io.slipway.problems.ClusterProblems;
import io.slipway.problems.ProblemSources;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.ProblemList;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The rule that every outage of over a minute has a problem that names the app. An outage is judged by the processes on
 * the machines, and its minute starts again with a new leader. No load balancer reports, which is the harder case.
 *
 * <p>The real list of problems reads the leader, but has a loop and a log of its own, so that it changes no run.
 */
final class CombinedOutages {
    private static final int LIMIT_SECONDS = 60;
    private static final UnitHealth.Unit AGENT = new UnitHealth.Unit("slipway-agent", "Agent", "Runs tasks");

    private final CombinedCluster cluster;
    private final SimulatedTime time = new SimulatedTime();
    private final MemoryDisk disk = new MemoryDisk();

    /** For each app that has served, the seconds for which it has not. */
    private final Map<PathId, Integer> downSeconds = new HashMap<>();

    private @Nullable Term term;
    private boolean blind;

    private record Term(CombinedCluster.Parts leader, MemoryLog log, ClusterProblems problems) {}

    CombinedOutages(CombinedCluster cluster) {
        this.cluster = cluster;
    }

    /** An injected bug: the list only follows the scheduler's records. */
    void ignoreSilentNodes() {
        blind = true;
    }

    List<Problem> problems() {
        return Optional.ofNullable(term)
                .flatMap(one -> one.problems.current())
                .map(ProblemList::problems)
                .orElse(List.of());
    }

    /** To be called once a second. */
    void check() {
        CombinedCluster.Parts leader = cluster.leader().orElse(null);
        if (term != null && !term.leader.equals(leader)) {
            term.log.loseLeadership(0);
            time.settle();
            term.log.close();
            term = null;
            downSeconds.replaceAll((app, seconds) -> 0);
        }
        time.advance(Duration.between(time.now(), cluster.world.time().now()));
        if (leader == null) {
            return;
        }
        if (term == null) {
            term = lead(leader);
        }
        List<CombinedCluster.Running> processes = cluster.processes();
        for (PathId app : List.of(CombinedCluster.WEB, CombinedCluster.DB, CombinedCluster.POD)) {
            if (processes.stream().anyMatch(one -> one.isOf(app) && one.task().serves())) {
                downSeconds.put(app, 0);
            } else if (leader.node().apps().root().runSpec(app).isEmpty()) {
                downSeconds.remove(app); // a user has removed it
            } else if (downSeconds.containsKey(app) && downSeconds.merge(app, 1, Integer::sum) > LIMIT_SECONDS) {
                assertThat(problems())
                        .as("the problems, after %s has been down for %d s", app, downSeconds.get(app))
                        .anyMatch(one -> one.id().equals("app-failing:" + app));
            }
        }
    }

    private Term lead(CombinedCluster.Parts leader) {
        MemoryLog log = MemoryLog.single(disk);
        ClusterProblems problems = new ClusterProblems(
                new ComponentContext(time.newLoop("problems"), new Ids(new Random(1)), new Metrics()), log);
        ProblemSources sources = new ProblemSources(
                () -> Optional.of(leader.scheduler().snapshot()),
                leader.scheduler()::lostSpreads,
                List::of,
                () -> CompletableFuture.completedFuture(JobsState.EMPTY),
                run -> "",
                leader.node()::view,
                view -> CompletableFuture.completedFuture(health(view)));
        var unused = problems.watch(sources, new UsageFeed());
        log.start();
        return new Term(leader, log, problems);
    }

    /** An agent answers the leader if its process runs and has a session. */
    private List<NodeHealth> health(MasterView view) {
        return cluster.world.agents().stream()
                .filter(agent -> agent.id() != null)
                .map(agent -> {
                    boolean answers = blind
                            || (agent.isUp()
                                    && view.agents().stream()
                                            .anyMatch(one -> one.id().equals(agent.id()) && one.connected()));
                    List<Problem> down = answers
                            ? List.of()
                            : List.of(Problem.critical(NodeHealth.DOWN, Problem.THIS_NODE, "it is silent", ""));
                    return new NodeHealth(
                            false,
                            "agent",
                            agent.hostname(),
                            agent.hostname(),
                            agent.id().value(),
                            List.of(AGENT.reporting(down, "")),
                            answers);
                })
                .toList();
    }
}
