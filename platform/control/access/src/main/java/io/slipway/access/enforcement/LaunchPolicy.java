package io.slipway.access.enforcement;

import io.slipway.access.names.NameGuard;
import io.slipway.access.permissions.Owners;
import io.slipway.access.policy.Permit;
import io.slipway.access.policy.Policies;
import io.slipway.access.policy.PolicyState;
import io.slipway.access.policy.Power;
import io.slipway.access.policy.TaskWishes;
import io.slipway.access.policy.Wish;
import io.slipway.access.teams.Team;
import io.slipway.access.teams.Teams;
import io.slipway.access.teams.TeamsView;
import io.slipway.access.teams.UnixUser;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.ExecutorInfo;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.LaunchGuard;
import io.slipway.mesosapi.Pools;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskOwner;
import io.slipway.mesosapi.Unauthorized;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Judges every task in the master, and says as whom it runs. Thread-safe. */
public final class LaunchPolicy implements LaunchGuard {
    private static final Permit LOW_PORTS = new Permit(Power.CAPABILITY, "NET_BIND_SERVICE");
    private static final String EDGE = "edge";

    private final Policies policies;
    private final Teams teams;
    private volatile Known known = new Known(new Judge(PolicyState.EMPTY, TeamsView.EMPTY), Pools.NONE);

    /** The pools, and what they were derived from. */
    private record Known(Judge source, Pools pools) {}

    public LaunchPolicy(Policies policies, Teams teams) {
        this.policies = policies;
        this.teams = teams;
    }

    @Override
    public Optional<Confinement> admit(FrameworkInfo framework, List<TaskInfo> tasks) {
        if (!policies.isCurrent() || !teams.isCurrent()) {
            throw Unauthorized.forNow("this master has not read all policies yet; launch the task again");
        }
        FrameworkPaths.scope(framework).ifPresent(scope -> tasks.forEach(task -> checkWithin(scope, task)));
        Judge judge = new Judge(policies.state(), teams.view());
        if (!judge.policies().enforces()) {
            return Optional.empty();
        }
        TaskInfo first = tasks.get(0);
        boolean builtIn = FrameworkPaths.isBuiltIn(framework);
        PathId path = builtIn ? Owners.ofTask(first.taskId().value()) : FrameworkPaths.of(framework);
        if (builtIn && path.isRoot()) {
            throw new Unauthorized("the task id " + first.taskId() + " names no app, pod or job");
        }
        Workload.Origin origin = builtIn ? Workload.Origin.of(first.labels()) : FrameworkPaths.origin(framework);
        if (judge.standing(path, origin) == Judge.Standing.FREE) {
            return Optional.empty();
        }
        List<Wish> wishes = TaskWishes.of(tasks);
        List<Wish> refused = judge.refused(new Workload(path, "task", origin, wishes));
        if (!refused.isEmpty()) {
            throw new Unauthorized(Wish.refusal(path, refused));
        }
        if (origin == Workload.Origin.DEVELOPER) {
            tasks.forEach(task -> checkNotOfOperators(judge, task));
            tasks.forEach(task -> NameGuard.refusal(path, NameGuard.vips(task), judge.teams())
                    .ifPresent(why -> {
                        throw new Unauthorized(why);
                    }));
        }
        UnixUser user = user(judge, path, tasks, wishes);
        boolean balances = EDGE.equals(first.labels().get(Workload.PACKAGE_LABEL))
                && (judge.standing(path, origin) == Judge.Standing.UNPRIVILEGED
                        || TeamsView.topLevel(path).equals(EDGE));
        return Optional.of(new Confinement(
                user.name(),
                user.uid(),
                judge.policies().ruling(path, LOW_PORTS).orElse(balances)));
    }

    /** Previews and builds of pull requests have a user of their own, and stricter rules. */
    private UnixUser user(Judge judge, PathId path, List<TaskInfo> tasks, List<Wish> wishes) {
        boolean apart = judge.teams().preview(path).isPresent()
                || tasks.stream().flatMap(task -> ids(task).stream()).anyMatch(TaskOwner::isOfPullRequest);
        if (apart) {
            List<String> secrets =
                    tasks.stream().flatMap(task -> task.secretPaths().stream()).toList();
            new PreviewRules(judge).refusal(path, wishes, secrets).ifPresent(why -> {
                throw new Unauthorized(why);
            });
        }
        String party = apart ? TeamsView.previewsOf(TeamsView.topLevel(path)) : TeamsView.topLevel(path);
        return Optional.ofNullable(judge.teams().users().get(party)).orElseThrow(() -> withoutUser(path, party));
    }

    /** Requests assign the user before they store a workload, but a change of policies can overtake one. */
    private Unauthorized withoutUser(PathId path, String party) {
        var _ = teams.assignUser(party);
        return Unauthorized.forNow(path + " has no Unix user yet; launch the task again");
    }

    private static List<String> ids(TaskInfo task) {
        ExecutorInfo executor = task.executor();
        return executor == null
                ? List.of(task.taskId().value())
                : List.of(
                        task.taskId().value(),
                        executor.id().value(),
                        executor.id().task(task.agentId()).value());
    }

    /** The apps of paths that are not confined are those of operators, and their tasks see the routes of all teams. */
    private static void checkNotOfOperators(Judge judge, TaskInfo task) {
        for (String id : ids(task)) {
            PathId named = Owners.ofTask(id);
            if (!named.isRoot() && !id.contains("@") && !judge.confines(named)) {
                throw new Unauthorized("the id " + id + " looks like that of an operator's app or job at " + named
                        + "; use one such as " + named.safe() + "@worker-1");
            }
        }
    }

    /** The API takes a task for one of the app that its id names, and gives it that app's secrets. */
    private static void checkWithin(PathId scope, TaskInfo task) {
        for (String id : ids(task)) {
            PathId named = Owners.ofTask(id);
            if (!named.isRoot() && !named.isWithin(scope)) {
                throw new Unauthorized("the id " + id + " is one of " + named + ", but the framework belongs to "
                        + scope + "; use one such as " + scope.safe() + "@worker-1");
            }
        }
        for (String secret : task.secretPaths()) {
            if (!Owners.ofSecret(secret).isWithin(scope)) {
                throw new Unauthorized("a framework of " + scope + " may not use the secret '" + secret
                        + "'; store it below " + scope);
            }
        }
    }

    @Override
    public Optional<String> refusal(FrameworkInfo framework, List<FrameworkInfo> known) {
        return FrameworkPaths.scope(framework)
                .flatMap(scope -> FrameworkPaths.conflict(framework, scope, known, teams.view()));
    }

    @Override
    public boolean mayPreempt(FrameworkInfo framework, String workload, int priority) {
        Judge judge = new Judge(policies.state(), teams.view());
        PathId path = FrameworkPaths.isBuiltIn(framework) ? PathId.absolute(workload) : FrameworkPaths.of(framework);
        Wish wish = new Wish("priority", new Permit(Power.PRIORITY, String.valueOf(priority)));
        return !judge.policies().enforces()
                || judge.refused(new Workload(path, "task", FrameworkPaths.origin(framework), List.of(wish)))
                        .isEmpty();
    }

    @Override
    public Pools pools() {
        Judge present = new Judge(policies.state(), teams.view());
        Known last = known;
        Known next = new Known(present, last.source().equals(present) ? last.pools() : poolsOf(present));
        known = next;
        return next.pools();
    }

    private static Pools poolsOf(Judge judge) {
        Map<String, String> bound = new HashMap<>();
        Set<String> exclusive = new HashSet<>();
        for (Team team : judge.teams().all()) {
            team.pool().ifPresent(pool -> bound.put(team.name(), pool.name()));
            team.pool().filter(Team.Pool::exclusive).ifPresent(pool -> exclusive.add(pool.name()));
        }
        if (bound.isEmpty()) {
            return Pools.NONE;
        }
        Set<String> tenants = new HashSet<>(judge.teams().teams().keySet());
        judge.policies().policies().keySet().stream()
                .filter(judge::confines)
                .map(TeamsView::topLevel)
                .forEach(tenants::add);
        return new Pools(bound, exclusive, tenants);
    }

    @Override
    public String teamOf(FrameworkInfo framework, String role) {
        return teams.view()
                .of(FrameworkPaths.of(framework))
                .map(Team::name)
                .orElseGet(() -> LaunchGuard.super.teamOf(framework, role));
    }
}
