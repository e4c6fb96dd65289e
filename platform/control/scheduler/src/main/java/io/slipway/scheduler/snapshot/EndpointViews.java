package io.slipway.scheduler.snapshot;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.AppEndpoints.Version;
import io.slipway.endpoints.Endpoint;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.PodTask;
import io.slipway.scheduler.instance.Run;
import io.slipway.scheduler.release.Split;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The endpoints of apps and pods, computed from the instances and releases of a snapshot. */
public final class EndpointViews {
    private EndpointViews() {}

    /**
     * Returns the endpoints of all apps in {@code after}. The cost depends only on the changes since {@code before}.
     *
     * @param apps the endpoints in {@code before}
     */
    public static PersistentMap<PathId, AppEndpoints> next(
            PersistentMap<PathId, AppEndpoints> apps, SchedulerSnapshot before, SchedulerSnapshot after) {
        Set<PathId> changed = new TreeSet<>();
        GroupChanges.between(before.root(), after.root()).apps().forEach(app -> changed.add(app.id()));
        before.instances().changesTo(after.instances(), (app, old, now) -> changed.add(app));
        Map<PathId, Split> earlier = splits(before);
        Map<PathId, Split> splits = splits(after);
        Stream.concat(earlier.keySet().stream(), splits.keySet().stream())
                .filter(id -> !Objects.equals(earlier.get(id), splits.get(id)))
                .forEach(changed::add);
        PersistentMap<PathId, AppEndpoints> next = apps;
        for (PathId id : changed) {
            RunSpec app = after.root().runSpec(id).orElse(null);
            next = app == null
                    ? next.without(id)
                    : next.with(
                            id,
                            of(
                                    app,
                                    after.versions().getOrDefault(id, List.of()),
                                    after.instances().getOrDefault(id, List.of()),
                                    splits.get(id)));
        }
        return next;
    }

    private static Map<PathId, Split> splits(SchedulerSnapshot snapshot) {
        Map<PathId, Split> splits = new HashMap<>();
        snapshot.releases().stream()
                .filter(release -> release.status().stage() != null)
                .forEach(release -> splits.putAll(Split.of(release)));
        return splits;
    }

    private static AppEndpoints of(
            RunSpec app, List<RunSpec> history, List<Instance> instances, @Nullable Split split) {
        RunSpec kept = split != null
                        && split.keepsOld()
                        && split.configuredAt().equals(app.versionInfo().lastConfigChangeAt())
                ? split.old()
                : null;
        return new AppEndpoints(app, kept, history, () -> {
            List<Version> versions = versions(app, kept, history, instances);
            return split == null ? versions : divided(versions, split);
        });
    }

    private static List<Version> versions(
            RunSpec app, @Nullable RunSpec kept, List<RunSpec> history, List<Instance> instances) {
        Map<Instant, RunSpec> definitions = new HashMap<>(Map.of(configuredAt(app), app));
        if (kept != null) {
            definitions.put(configuredAt(kept), kept);
        }
        Map<Instant, List<Endpoint>> endpoints = new HashMap<>();
        Map<Instant, List<Endpoint>> unreachable = new HashMap<>();
        instances.stream()
                .filter(one -> isEndpoint(one) || (mayStillServe(one) && app.isBalanced()))
                .forEach(instance -> {
                    RunSpec own = definitions.get(instance.configVersion());
                    if (own == null) {
                        own = instance.definitionIn(history).orElse(app);
                        definitions.putIfAbsent(configuredAt(own), own);
                    }
                    (isEndpoint(instance) ? endpoints : unreachable)
                            .computeIfAbsent(configuredAt(own), any -> new ArrayList<>())
                            .add(endpoint(own, instance));
                });
        return definitions.values().stream()
                .sorted(Comparator.comparing(
                        one -> configuredAt(one).equals(configuredAt(app)) ? Instant.MAX : configuredAt(one)))
                .map(one -> new Version(
                        one,
                        endpoints.getOrDefault(configuredAt(one), List.of()),
                        unreachable.getOrDefault(configuredAt(one), List.of())))
                .toList();
    }

    private static Instant configuredAt(RunSpec app) {
        return app.versionInfo().lastConfigChangeAt();
    }

    /** If one version has no ready task, the other gets all requests. */
    private static List<Version> divided(List<Version> versions, Split split) {
        Predicate<Version> isNew = version -> configuredAt(version.app()).equals(split.configuredAt());
        long fresh = ready(versions.stream().filter(isNew));
        long old = ready(versions.stream().filter(isNew.negate()));
        // Each task's weight is its version's share, divided by the number of these tasks.
        double ofOld = split.share(false) * (double) fresh;
        double ofNew = split.share(true) * (double) old;
        double scale = Endpoint.WEIGHT_MAX / Math.max(ofOld, ofNew);
        boolean both = ofOld > 0 && ofNew > 0;
        return versions.stream()
                .map(version -> isNew.test(version)
                        ? weighted(version, split.share(true) == 0, old > 0, both ? ofNew * scale : Endpoint.WEIGHT)
                        : weighted(version, split.share(false) == 0, fresh > 0, both ? ofOld * scale : Endpoint.WEIGHT))
                .toList();
    }

    private static long ready(Stream<Version> versions) {
        return versions.flatMap(version -> version.endpoints().stream())
                .filter(one -> one.state() == Endpoint.State.READY)
                .count();
    }

    private static Version weighted(Version version, boolean noShare, boolean otherServes, double weight) {
        boolean standsBy = noShare && otherServes;
        return new Version(
                version.app(),
                version.endpoints().stream()
                        .map(one -> new Endpoint(
                                one.taskId(),
                                one.host(),
                                one.ports(),
                                standsBy && one.state() != Endpoint.State.STOPPING
                                        ? Endpoint.State.STANDBY
                                        : one.state(),
                                (int) Math.max(1, Math.round(weight)),
                                one.containers(),
                                one.index(),
                                one.address()))
                        .toList(),
                noShare ? List.of() : version.unreachable());
    }

    private static boolean mayStillServe(Instance instance) {
        return instance.condition().isUnreachable()
                && instance.goal().stays()
                && instance.killReason() == null
                && !instance.isPaused();
    }

    private static boolean isEndpoint(Instance instance) {
        boolean runs = instance.condition() == Condition.RUNNING || instance.condition() == Condition.KILLING;
        return runs && (!instance.isPaused() || instance.isToBeKilled()); // then its own task still ends
    }

    private static Endpoint endpoint(RunSpec app, Instance instance) {
        Run run = instance.placed();
        Map<String, String> containers = run.tasks().isEmpty()
                ? Map.of()
                : run.tasks().stream()
                        .filter(task -> !task.condition().isTerminal())
                        .collect(Collectors.toMap(
                                PodTask::name,
                                task -> instance.id()
                                        .task(task.name(), instance.incarnation())
                                        .value()));
        return new Endpoint(
                instance.taskId().value(),
                run.hostname(),
                run.ports(),
                state(app, instance, run),
                Endpoint.WEIGHT,
                containers,
                instance.index(),
                run.address());
    }

    private static Endpoint.State state(RunSpec app, Instance instance, Run run) {
        if (instance.isToBeKilled() || instance.condition() == Condition.KILLING) {
            return Endpoint.State.STOPPING;
        }
        if (!app.hasHealthChecks() || Boolean.TRUE.equals(run.healthy()) || Serving.isTolerated(app, run)) {
            return run.checks().isReady() ? Endpoint.State.READY : Endpoint.State.UNCHECKED;
        }
        return run.healthy() == null ? Endpoint.State.UNCHECKED : Endpoint.State.UNHEALTHY;
    }
}
