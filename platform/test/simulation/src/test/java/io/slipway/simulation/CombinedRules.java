package io.slipway.simulation;

import static io.slipway.simulation.CombinedCluster.DB;
import static io.slipway.simulation.CombinedCluster.POD;
import static io.slipway.simulation.CombinedCluster.TEAM;
import static io.slipway.simulation.CombinedCluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.ProxyKind;
import io.slipway.endpoints.TaskTraffic;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Servers;
import io.slipway.jobs.state.Run;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.master.view.AgentView;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resources;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.ReleaseStatus;
import io.slipway.scheduler.snapshot.Snapshot;
import io.slipway.simulation.CombinedCluster.Parts;
import io.slipway.simulation.CombinedCluster.Running;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules of a {@link CombinedRun}. They compare what the leader says with the processes on the machines. News takes
 * time, so most differences count only if they last while all agents are connected.
 */
final class CombinedRules {
    private static final int TOLERATED_SECONDS = 10;
    private static final int REQUESTS_PER_SECOND = 10;
    private static final Set<ReleaseStatus.State> RESTORED =
            Set.of(ReleaseStatus.State.ROLLED_BACK, ReleaseStatus.State.ROLLBACK_FAILED);

    private final CombinedCluster cluster;
    /** The agent and id of the first volume of each instance. */
    private final Map<String, String> volumes = new HashMap<>();
    /** For how many checks in a row each problem was seen. */
    private final Map<String, Integer> lasting = new TreeMap<>();

    private String release = "";
    private @Nullable AppDefinition before;
    private boolean scaled;

    CombinedRules(CombinedCluster cluster) {
        this.cluster = cluster;
    }

    /** @param previous what its rollback must restore; null if that is not known */
    void released(String id, @Nullable AppDefinition previous) {
        release = id;
        before = previous;
        scaled = false;
    }

    /** A user may have scaled the released app, which a rollback keeps. */
    void scaled() {
        scaled = true;
    }

    /** To be called once a second. Also sends requests through the front door. */
    void check() {
        boolean informed = cluster.ask(leader -> leader.node().view())
                        .filter(view -> view.agents().stream()
                                        .filter(AgentView::connected)
                                        .count()
                                == cluster.world.agents().size())
                        .isPresent()
                && cluster.world.agents().stream().allMatch(SimulatedAgent::isRegistered);
        List<Run> runs = runs().orElse(List.of());
        List<Running> processes = cluster.processes();
        checkVolumes(processes);
        checkRoles(processes);
        Set<String> problems = new TreeSet<>();
        cluster.leader().ifPresent(leader -> {
            checkRollback(leader.node().apps());
            checkRoutes(leader, processes, problems);
            checkAddresses(leader.node().apps(), processes, problems);
            checkReasons(leader, runs, problems);
        });
        lasting.keySet().retainAll(informed ? problems : Set.of());
        for (String problem : problems) {
            if (lasting.merge(problem, 1, Integer::sum) > TOLERATED_SECONDS) {
                throw new AssertionError("for " + TOLERATED_SECONDS + " s " + problem);
            }
        }
    }

    private Optional<List<Run>> runs() {
        return cluster.ask(leader -> leader.jobs().read())
                .map(state -> state.jobs().values().stream()
                        .flatMap(job -> job.runs().values().stream())
                        .toList());
    }

    private void checkVolumes(List<Running> processes) {
        Set<String> used = new HashSet<>();
        for (Running process : processes) {
            if (process.isOf(DB)) {
                String id = process.task().info().volumes().get(0).persistenceId();
                String here = id + " on " + process.agent().id();
                String first = volumes.computeIfAbsent(id.substring(0, id.lastIndexOf('-')), instance -> here);
                assertThat(here).as("the volume of %s", process.id()).isEqualTo(first);
                assertThat(used.add(id)).as("only one process uses %s", id).isTrue();
            }
        }
    }

    /** {@link World} checks the limit of the role whenever a task starts. */
    private static void checkRoles(List<Running> processes) {
        processes.stream()
                .filter(process -> !CombinedNeighbours.owns(process.id()))
                .forEach(process -> assertThat(process.task().info().role())
                        .as("the role of %s", process.id())
                        .isEqualTo(TEAM));
    }

    private void checkRollback(Snapshot apps) {
        AppDefinition old = before;
        if (old == null
                || apps.releases().stream()
                        .noneMatch(one -> one.id().equals(release)
                                && RESTORED.contains(one.status().state()))) {
            return;
        }
        before = null;
        AppDefinition now = apps.root().app(WEB).orElseThrow();
        if (!scaled && old.autoscale() == null) {
            assertThat(now.instances()).as("instances after the rollback").isEqualTo(old.instances());
        }
        assertThat(now.withInstances(old.instances()).withVersion(old.version(), old.versionInfo()))
                .as("the definition after the rollback")
                .isEqualTo(old);
    }

    private static void checkRoutes(Parts leader, List<Running> processes, Set<String> problems) {
        Map<String, Running> listening = processes.stream()
                .filter(process -> process.isOf(WEB))
                .collect(Collectors.toMap(
                        process -> process.agent().hostname() + ":" + process.variable("PORT_HTTP"),
                        process -> process));
        for (int i = 0; i < REQUESTS_PER_SECOND; i++) {
            HttpResponse response = leader.door()
                    .handle(HttpRequest.get("/service/web/"))
                    .toCompletableFuture()
                    .join();
            if (response instanceof HttpResponse.Relay relay) {
                Servers.Attempt attempt = relay.servers().next().orElseThrow();
                Running process = listening.get(attempt.server().getAuthority());
                if (process == null) {
                    problems.add("requests go to " + attempt.server() + ", where no task serves");
                } else {
                    attempt.answered(Integer.parseInt(process.variable("STATUS")));
                }
                attempt.ended();
            } else if (listening.values().stream()
                    .anyMatch(process -> process.task().serves())) {
                problems.add("the front door answers " + response.status() + ", although tasks serve");
            }
        }
        Proxies proxies = leader.scheduler().proxies();
        Set<String> wanted = proxies.wanted(ProxyKind.FRONT_DOOR);
        Map<String, TaskTraffic> traffic = new HashMap<>(
                leader.door().source("door", "door").traffic().apply(wanted).join());
        wanted.forEach(task -> traffic.putIfAbsent(task, TaskTraffic.NONE));
        proxies.report("door", "door", ProxyKind.FRONT_DOOR, traffic);
    }

    private static void checkAddresses(Snapshot apps, List<Running> processes, Set<String> problems) {
        for (Running process : processes) {
            Optional<String> host = process.isOf(POD)
                    ? apps.podInstances(POD).stream()
                            .filter(pod -> process.id().startsWith(pod.id()))
                            .findFirst()
                            .map(pod -> pod.host())
                    : apps.task(process.id()).map(task -> task.host());
            if (Stream.of(WEB, DB, POD).anyMatch(process::isOf)
                    && !host.equals(Optional.of(process.agent().hostname()))) {
                problems.add(
                        process.id() + " runs on " + process.agent() + ", but is listed on " + host.orElse("no agent"));
            }
        }
    }

    private static void checkReasons(Parts leader, List<Run> runs, Set<String> problems) {
        Snapshot apps = leader.node().apps();
        apps.queue().stream()
                .filter(item -> item.count() > 0 && item.reasonsInWords().isEmpty())
                .forEach(item -> problems.add(item.app().id() + " waits without a reason"));
        apps.deployments().stream()
                .filter(deployment -> deployment.reasonsInWords().isEmpty())
                .forEach(deployment -> problems.add("deployment " + deployment.id() + " waits without a reason"));
        runs.stream()
                .filter(run -> run.needsTask() && leader.jobs().waitReason(run).isEmpty())
                .forEach(run -> problems.add("run " + run.id() + " waits without a reason"));
    }

    /** What has not ended, or does not run as it is defined. */
    List<String> unfinished() {
        Optional<List<Run>> runs = runs();
        Parts leader = cluster.leader().orElse(null);
        if (leader == null || runs.isEmpty()) {
            return List.of("no master leads");
        }
        Snapshot apps = leader.node().apps();
        List<String> open = new ArrayList<>(lasting.keySet());
        runs.get().forEach(run -> open.add(run + ": " + leader.jobs().waitReason(run)));
        apps.deployments().forEach(deployment -> open.add("deployment: " + deployment.reasonsInWords()));
        apps.queue().stream()
                .filter(item -> item.count() > 0)
                .forEach(item -> open.add(item.app().id() + ": " + item.reasonsInWords()));
        apps.releases().stream()
                .map(Release::status)
                .filter(status -> !status.state().isEnd())
                .forEach(status -> open.add(status.toString()));
        for (PathId id : List.of(WEB, DB, POD)) {
            apps.root().runSpec(id).ifPresent(spec -> {
                List<Running> own = cluster.processes().stream()
                        .filter(process -> process.isOf(id))
                        .toList();
                if (own.size() != spec.instances() * (id.equals(POD) ? 2 : 1)) {
                    open.add(id + " has " + spec.instances() + " instances and " + own.size() + " processes");
                }
                own.stream()
                        .filter(process -> spec instanceof AppDefinition app
                                && !runsAsDefined(process.task().info(), app))
                        .forEach(process -> open.add(process.id() + " runs another definition"));
            });
        }
        return open;
    }

    private static boolean runsAsDefined(TaskInfo task, AppDefinition app) {
        return Objects.equals(task.command().value(), app.cmd())
                && Stream.of(Resources.CPUS, Resources.MEM)
                        .allMatch(name ->
                                task.resources().milli(name) == app.resources().milli(name))
                && task.volumes().stream()
                        .allMatch(volume -> volume.sizeMb()
                                == app.persistentVolumes().get(0).size());
    }
}
