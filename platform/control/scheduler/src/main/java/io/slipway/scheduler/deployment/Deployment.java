package io.slipway.scheduler.deployment;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.marathonapi.DeploymentInfo;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.RunSpec;
import io.slipway.runtime.skew.StoredTimes;
import io.slipway.scheduler.instance.InstanceId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A deployment plan and its progress.
 *
 * @param id a UUID
 * @param version the version of the apps and groups that it deploys
 * @param before the previous definitions of the apps that it changes; without apps that it adds
 * @param after the new definitions of the apps that it changes; without apps that it removes
 * @param groups the groups that it adds or removes, or whose dependencies it changes
 * @param steps in order; empty when there is nothing to do
 * @param currentStep the index of the current step, from 0
 * @param sentenced instances to kill first when scaling down; while a release runs two versions, those to restart
 * @param wipe apps whose persistent volumes are deleted with them
 * @param startedAt when it started
 */
public record Deployment(
        String id,
        Instant version,
        SortedMap<PathId, RunSpec> before,
        SortedMap<PathId, RunSpec> after,
        List<GroupChange> groups,
        List<Step> steps,
        int currentStep,
        Set<InstanceId> sentenced,
        Set<PathId> wipe,
        Instant startedAt) {

    /** Copies the collections. */
    public Deployment {
        before = java.util.Collections.unmodifiableSortedMap(new TreeMap<>(before));
        after = java.util.Collections.unmodifiableSortedMap(new TreeMap<>(after));
        groups = List.copyOf(groups);
        steps = List.copyOf(steps);
        sentenced = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(sentenced));
        wipe = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(wipe));
    }

    /**
     * A group that is added or removed, or whose dependencies change.
     *
     * @param id the group
     * @param existedBefore whether it existed before
     * @param existsAfter whether it exists after
     * @param dependenciesBefore its previous dependencies
     */
    public record GroupChange(
            PathId id,
            @JsonProperty("before") boolean existedBefore,
            @JsonProperty("after") boolean existsAfter,
            @JsonProperty("dependencies") SortedSet<PathId> dependenciesBefore) {
        /** Copies the set. */
        public GroupChange {
            dependenciesBefore = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(dependenciesBefore));
        }
    }

    /** The apps that it locks: no other deployment can change them in the meantime. */
    public SortedSet<PathId> affected() {
        TreeSet<PathId> affected = new TreeSet<>();
        steps.forEach(step -> step.actions().forEach(action -> affected.add(action.app())));
        return affected;
    }

    /** Whether an app is among {@link #affected}. */
    public boolean affects(PathId app) {
        return steps.stream()
                .anyMatch(step ->
                        step.actions().stream().anyMatch(action -> action.app().equals(app)));
    }

    /** Whether all steps are done. */
    public boolean isComplete() {
        return currentStep >= steps.size();
    }

    /** The actions of the current step; empty when it is complete. */
    public List<Action> current() {
        return isComplete() ? List.of() : steps.get(currentStep).actions();
    }

    /** Returns a copy with other steps. */
    public Deployment withSteps(List<Step> others) {
        return new Deployment(id, version, before, after, groups, others, currentStep, sentenced, wipe, startedAt);
    }

    /** Returns a copy that leads to these definitions of the apps that it changes. */
    public Deployment leadingTo(Map<PathId, RunSpec> apps) {
        SortedMap<PathId, RunSpec> targets = new TreeMap<>(after);
        targets.replaceAll(apps::getOrDefault);
        return new Deployment(id, version, before, targets, groups, steps, currentStep, sentenced, wipe, startedAt);
    }

    /** Returns a copy with other {@link #sentenced} instances. */
    public Deployment sentencing(Set<InstanceId> others) {
        return new Deployment(id, version, before, after, groups, steps, currentStep, others, wipe, startedAt);
    }

    /** Returns a copy at another step. */
    public Deployment at(int step) {
        return new Deployment(id, version, before, after, groups, steps, step, sentenced, wipe, startedAt);
    }

    /** Its time limit counts from {@code now} if its version is far ahead, as it is after a clock was wrong. */
    public Deployment startingAt(Instant now) {
        return StoredTimes.isAhead(startedAt, now)
                ? new Deployment(id, version, before, after, groups, steps, currentStep, sentenced, wipe, now)
                : this;
    }

    /** Returns a copy with the affected apps and groups of {@code changes}. */
    public Deployment of(GroupChanges changes) {
        return new Deployment(
                id,
                version,
                apps(changes, GroupChanges.OfApp::before),
                apps(changes, GroupChanges.OfApp::after),
                groups,
                steps,
                currentStep,
                sentenced,
                wipe,
                startedAt);
    }

    private static SortedMap<PathId, RunSpec> apps(
            GroupChanges changes, Function<GroupChanges.OfApp, @Nullable RunSpec> which) {
        TreeMap<PathId, RunSpec> apps = new TreeMap<>();
        for (GroupChanges.OfApp app : changes.apps()) {
            RunSpec definition = which.apply(app);
            if (definition != null) {
                apps.put(app.id(), definition);
            }
        }
        return apps;
    }

    /** The steps in the form of the API. */
    public List<DeploymentInfo.Step> describe() {
        return steps.stream()
                .map(step -> new DeploymentInfo.Step(describe(step.actions())))
                .toList();
    }

    /** The actions of the current step in the form of the API. */
    public List<DeploymentInfo.Action> describeCurrent() {
        return describe(current());
    }

    private List<DeploymentInfo.Action> describe(List<Action> actions) {
        return actions.stream()
                .map(action -> DeploymentInfo.Action.of(action.type(), action.app(), isPod(action.app())))
                .toList();
    }

    private boolean isPod(PathId id) {
        return before.get(id) instanceof PodDefinition || after.get(id) instanceof PodDefinition;
    }
}
