package io.slipway.node.master;

import io.slipway.access.disk.DiskUse;
import io.slipway.access.enforcement.FrameworkPaths;
import io.slipway.access.permissions.Owners;
import io.slipway.access.teams.TeamsView;
import io.slipway.access.teamsetup.TeamCluster;
import io.slipway.jobs.Jobs;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.master.Master;
import io.slipway.master.journal.Registry;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.AgentView;
import io.slipway.master.view.Consumption;
import io.slipway.master.view.FrameworkView;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Pools;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import io.slipway.scheduler.Scheduler;
import io.slipway.volumes.TeamDisks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Connects teams with the master's quotas and tasks, the scheduler's groups and volumes, and the jobs. */
record MasterTeams(Master master, Scheduler scheduler, Jobs jobs, TeamDisks disks) implements TeamCluster {
    /** Completes on no event loop, because its readers search all apps. */
    @Override
    public CompletableFuture<Inventory> inventory() {
        return scheduler
                .groupsWithVolumes()
                .thenCompose(stored -> master.view().thenCombineAsync(jobs.read(), (view, state) -> {
                    Consumption used = Consumption.of(view);
                    return new Inventory(
                            stored.root(),
                            state.jobs().values().stream()
                                    .map(entry -> entry.job().path())
                                    .toList(),
                            stored.volumes(),
                            role -> quota(view, role, used.of(role)),
                            role -> active(view, role),
                            team -> sites(view, stored.root(), PathId.ROOT.child(team)));
                }));
    }

    @Override
    public Optional<DiskUse> disk(String team) {
        return disks.of(team);
    }

    private List<Site> sites(MasterView view, Group root, PathId team) {
        Map<AgentId, Site> sites = new HashMap<>();
        Stream.of(
                        view.agents().stream().map(AgentView::info),
                        view.awaited().values().stream(),
                        view.unreachable().stream().map(Registry.Unreachable::info))
                .flatMap(some -> some)
                .forEach(agent -> sites.put(
                        agent.id(),
                        new Site(
                                agent.hostname(),
                                Pools.of(agent.attributes()),
                                new ArrayList<>(),
                                new ArrayList<>(),
                                new ArrayList<>())));
        for (FrameworkView framework : view.frameworks()) {
            PathId path = FrameworkPaths.of(framework.info());
            for (Task task : framework.tasks()) {
                Site site = sites.get(task.agentId());
                if (site == null || task.state().terminal()) {
                    continue;
                }
                PathId owner = path.isRoot() ? Owners.ofTask(task.id().value()) : path;
                if (owner.isWithin(team)) {
                    site.tasks().add(owner);
                } else if (owner.isRoot()
                        || root.runSpec(owner).filter(RunSpec::isOnEveryNode).isEmpty()) {
                    site.others()
                            .add(
                                    owner.isRoot()
                                            ? io.slipway.allocator.Quota.owner(
                                                    task.info().role())
                                            : TeamsView.topLevel(owner));
                }
            }
        }
        scheduler.snapshot().volumes().stream()
                .filter(one -> one.app().isWithin(team))
                .forEach(one -> Optional.ofNullable(sites.get(one.agentId()))
                        .ifPresent(site -> site.volumes().add(one.app())));
        return List.copyOf(sites.values());
    }

    private static Quota quota(MasterView view, String role, Resources used) {
        var set = view.quotas().getOrDefault(role, io.slipway.allocator.Quota.NONE);
        Map<String, Double> consumed = new TreeMap<>();
        Quota.RESOURCES.forEach(name -> consumed.put(name, used.amount(name)));
        return new Quota(
                converted(set.limits(), Value.Scalar::amount),
                converted(set.guarantees(), Value.Scalar::amount),
                consumed);
    }

    private static List<String> active(MasterView view, String team) {
        PathId path = PathId.ROOT.child(team);
        List<String> active = new ArrayList<>();
        for (FrameworkView framework : view.frameworks()) {
            if (FrameworkPaths.of(framework.info()).isWithin(path)) {
                active.add("the framework " + framework.info().name() + " (" + framework.id() + ")");
            }
            Stream.concat(framework.charged().stream(), framework.unreachable().stream())
                    .filter(task -> !task.state().terminal())
                    .filter(task -> isOf(team, task.info().role())
                            || Owners.ofTask(task.id().value()).isWithin(path))
                    .forEach(task -> active.add("the task " + task.id()));
        }
        Stream.concat(view.agents().stream().map(AgentView::info), view.awaited().values().stream())
                .forEach(agent -> agent.resources().entries().stream()
                        .filter(one -> isOf(team, one.role()) && one.traits().claim() == null)
                        .filter(one -> one.traits().reservation() != null
                                || one.traits().volume() != null)
                        .forEach(one -> active.add("the reservation " + one + " on " + agent.hostname())));
        return active;
    }

    private static boolean isOf(String team, String role) {
        return io.slipway.allocator.Quota.owner(role).equals(team);
    }

    @Override
    public Optional<Group> groups() {
        return scheduler.groups();
    }

    @Override
    public CompletableFuture<Void> enforceRole(PathId group) {
        return scheduler.openGroup(group).thenAccept(root -> {});
    }

    @Override
    public CompletableFuture<Void> removeGroup(PathId group) {
        return scheduler.closeGroup(group).thenAccept(root -> {});
    }

    @Override
    public CompletableFuture<Void> setQuota(String role, Quota quota, boolean force) {
        try {
            var wanted = new io.slipway.allocator.Quota(
                    converted(quota.guarantee(), Value.Scalar::of), converted(quota.limit(), Value.Scalar::of));
            return master.changeQuotas(Map.of(role, wanted), force)
                    .thenAccept(problem -> {
                        if (!problem.isEmpty()) {
                            throw new ApiError(409, problem.replace("'force'", "--force"));
                        }
                    })
                    .thenCompose(done -> disks.readLimits());
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(
                    ApiError.unprocessable("the quota of " + role + ": " + e.getMessage()));
        }
    }

    private static <A, B> Map<String, B> converted(Map<String, A> amounts, Function<A, B> convert) {
        Map<String, B> result = new TreeMap<>();
        amounts.forEach((name, amount) -> result.put(name, convert.apply(amount)));
        return result;
    }
}
