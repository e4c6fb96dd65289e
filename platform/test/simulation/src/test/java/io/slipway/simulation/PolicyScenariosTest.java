package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.access.enforcement.LaunchPolicy;
import io.slipway.access.policy.Permit;
import io.slipway.access.policy.Policies;
import io.slipway.access.policy.PolicyState;
import io.slipway.access.policy.Power;
import io.slipway.access.policy.Rule;
import io.slipway.access.teams.Team;
import io.slipway.access.teams.Teams;
import io.slipway.access.teams.UnixUser;
import io.slipway.allocator.Quota;
import io.slipway.http.HttpHandler;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.LaunchGuard;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.replication.ReplicatedLog;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.simulation.log.Flaw;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Teams and policies change while masters and agents fail. Apps go straight to the scheduler, like those that were
 * stored before their policy, so only the master's check of launches keeps them from the agents.
 */
class PolicyScenariosTest {
    private static final int ROUNDS = 3;
    private static final int QUOTA_TASKS = 3;

    private final Map<MasterNode, Access> access = new HashMap<>();

    // What a leader has acknowledged before the apps were created.
    private final Map<String, UnixUser> users = new HashMap<>();
    private final Set<PathId> forbidden = new HashSet<>();

    private World world;
    private Masters masters;

    /** The components of a master's present process. */
    private static final class Access implements MasterNode.Extension {
        private Teams teams;
        private Policies policies;
        private Scheduler scheduler;

        @Override
        public LaunchGuard guard(ComponentContext context, ReplicatedLog log) {
            teams = Teams.start(context, log);
            policies = Policies.start(context, log, true, () -> false);
            return new LaunchPolicy(policies, teams);
        }

        @Override
        public void start(ComponentContext context, ReplicatedLog log, HttpHandler marathon, Scheduler started) {
            scheduler = started;
        }
    }

    @ParameterizedTest
    @MethodSource("io.slipway.simulation.Seeds#few")
    void agentsOnlyGetTasksThatPolicyAndQuotaAllowWithTheUserOfTheirTeam(long seed) {
        start(seed);
        createTeamAboveItsQuota();
        FaultRun run = FaultRun.in(world);
        run.startFaults();
        for (int round = 0; round < ROUNDS; round++) {
            createTeamAndFailOver("t" + round);
            run.failSome();
            world.pass(world.faults().between(10, 15_000));
            masters.repair();
        }
        run.endFaults();
        awaitApps(1 + ROUNDS);

        forbidden.clear();
        changePolicies(state -> rootIs(true, PathId.ROOT, PolicyState.EMPTY.withSwitches(true, false)));
        awaitApps(1 + 2 * ROUNDS);
        assertThat(users.values()).extracting(UnixUser::uid).doesNotHaveDuplicates();
    }

    private void start(long seed) {
        // With exact clocks, because the check of the quota must know when a leader stops waiting for an agent.
        world = new World(seed, new Masters.Plan(3, false, Flaw.NONE));
        masters = world.masters();
        masters.nodes().forEach(node -> node.restartWith(access.computeIfAbsent(node, any -> new Access())));
        world.addAgents(3, "cpus:8;mem:4096;ports:[31000-31999]", Attributes.parse(Confinement.ATTRIBUTE + ":full"));
        world.agents().forEach(agent -> agent.checkLaunches(this::check));
        changePolicies(state -> rootIs(true, PathId.ROOT, state.withSwitches(true, false)));
    }

    private void createTeamAboveItsQuota() {
        createTeam("lab");
        Quota quota = new Quota(Map.of(), Map.of(Resources.CPUS, Value.Scalar.of(QUOTA_TASKS)));
        assertThat(masters.<String>reliably(leader -> leader.master().changeQuotas(Map.of("lab", quota), false)))
                .isEmpty();
        world.setMaxResources("lab", Resources.parse("cpus:" + QUOTA_TASKS));
        createApp("/lab/web", "\"instances\":" + 2 * QUOTA_TASKS);
    }

    /** The next leader may have the apps before it has read their team and their policy. */
    private void createTeamAndFailOver(String team) {
        masters.nodes().stream()
                .filter(node -> !node.leads())
                .forEach(node -> node.stallOneLoop(world.faults().between(10, 40_000)));
        createTeam(team);
        PathId tool = PathId.ROOT.child(team).child("tool");
        changePolicies(state -> rootIs(false, tool, state));
        forbidden.add(tool);
        createApp(tool.toString(), "\"user\":\"root\"");
        createApp("/" + team + "/web", "\"instances\":1");
        MasterNode leader = masters.leader();
        if (leader != null) {
            leader.crash();
            leader.startAfter(world.faults().between(10, 10_000));
        }
        world.pass(world.faults().between(10, 15_000));
    }

    private void createTeam(String name) {
        Team team = new Team(name, "", List.of(), List.of());
        users.put(name, masters.reliably(leader -> access.get(leader).teams.assignUser(team.path())));
        masters.reliably(leader -> access.get(leader).scheduler.openGroup(team.path()));
        masters.reliably(leader -> access.get(leader).teams.put(team));
    }

    private void createApp(String id, String fields) {
        masters.killBudget().allow(id, 1_000);
        masters.reliably(leader -> leader.put(
                id, "{\"cmd\":\"work\",\"cpus\":1,\"backoffSeconds\":10,\"maxLaunchDelaySeconds\":20," + fields + "}"));
    }

    private static PolicyState rootIs(boolean allowed, PathId path, PolicyState state) {
        return state.with(path, policy -> policy.with(new Rule(allowed, Permit.of(Power.ROOT))));
    }

    private void changePolicies(UnaryOperator<PolicyState> change) {
        masters.reliably(leader ->
                access.get(leader).policies.change(state -> new Policies.Changed<>(change.apply(state), true)));
    }

    private void check(TaskInfo task) {
        PathId app = InstanceId.ofTask(task.taskId()).orElseThrow().instance().app();
        String team = app.segments().get(0);
        UnixUser user = users.get(team);
        assertThat(app).as("an app that its policy allows").isNotIn(forbidden);
        assertThat(Confinement.of(task))
                .as("the user of %s", app)
                .contains(new Confinement(user.name(), user.uid(), false));
        assertThat(task.role()).as("the role of %s", app).isEqualTo(team);
    }

    private void awaitApps(int number) {
        world.until(
                number + " apps run",
                () -> world.agents().stream()
                                .flatMap(SimulatedAgent::tasks)
                                .filter(SimulatedTask::serves)
                                .map(task -> task.info().name())
                                .distinct()
                                .count()
                        == number,
                Duration.ofMinutes(30));
    }
}
