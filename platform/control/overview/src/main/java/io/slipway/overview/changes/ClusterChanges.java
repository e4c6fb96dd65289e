package io.slipway.overview.changes;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.events.EventFile;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.offers.OfferStats;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares the cluster with how it was at the last call. That costs next to nothing if nothing has changed, and
 * otherwise depends on the size of the change. Kinds: {@code services}, {@code nodes}, {@code jobs}, {@code releases},
 * {@code deployments}, {@code problems}, {@code events}, and those of {@link WatchedWrites}. One call at a time.
 */
public final class ClusterChanges implements Supplier<CompletionStage<Changes>> {
    private static final int EVENTS_MAX = 1000;

    private final Supplier<SchedulerSnapshot> scheduler;
    private final EventFile events;
    private final WatchedWrites writes;
    private @Nullable SchedulerSnapshot before;
    private long lastEvent = -1;

    /** @param events tells of changes of agents and runs of jobs */
    public ClusterChanges(Supplier<SchedulerSnapshot> scheduler, EventFile events, WatchedWrites writes) {
        this.scheduler = scheduler;
        this.events = events;
        this.writes = writes;
    }

    @Override
    public CompletionStage<Changes> get() {
        SchedulerSnapshot now = scheduler.get();
        SchedulerSnapshot earlier = before;
        long since = lastEvent;
        before = now;
        lastEvent = events.lastId();
        if (earlier == null || lastEvent - since >= EVENTS_MAX) {
            return CompletableFuture.completedStage(Changes.everything());
        }
        Changes changes = new Changes();
        compare(earlier, now, changes);
        writes.moveTo(changes);
        if (lastEvent == since) {
            return CompletableFuture.completedStage(changes);
        }
        return events.read(since, EVENTS_MAX, event -> true).thenApply(logged -> {
            logged.forEach(event -> add(event, changes));
            return changes;
        });
    }

    private static void add(JsonNode event, Changes changes) {
        changes.add("events", Changes.ANY);
        Map.of("agent", "nodes", "job", "jobs", "app", "services", "problem", "problems")
                .forEach((field, kind) -> {
                    if (!event.path(field).asText().isEmpty()) {
                        changes.add(kind, event.path(field).asText());
                    }
                });
    }

    @SuppressWarnings("ReferenceEquality") // snapshots share what has not changed
    private static void compare(SchedulerSnapshot before, SchedulerSnapshot after, Changes changes) {
        if (before == after) {
            return;
        }
        GroupChanges tree = GroupChanges.between(before.root(), after.root());
        tree.apps().forEach(app -> changes.add("services", app.id().toString()));
        tree.groups().forEach(group -> changes.add("services", group.id().toString()));
        before.instances().changesTo(after.instances(), (app, old, now) -> {
            changes.add("services", app.toString());
            addAgents(old == null ? List.of() : old, now == null ? List.of() : now, changes);
        });
        after.stats().forEach((app, stats) -> {
            OfferStats old = before.stats().get(app);
            if (old == null || old.last().size() != stats.last().size()) {
                changes.add("services", app.toString());
            }
        });
        for (Deployment deployment : different(before.active(), after.active())) {
            changes.add("deployments", deployment.id());
            deployment.affected().forEach(app -> changes.add("services", app.toString()));
        }
        for (Release release : different(before.releases(), after.releases())) {
            changes.add("releases", release.id());
            release.plan().apps().keySet().forEach(app -> changes.add("services", app.toString()));
        }
    }

    private static void addAgents(List<Instance> before, List<Instance> after, Changes changes) {
        for (Instance instance : different(before, after)) {
            if (instance.run() != null) {
                changes.add("nodes", instance.placed().agentId().value());
            }
        }
    }

    /** The objects that are in only one of the lists. */
    @SuppressWarnings("ReferenceEquality")
    private static <T> Set<T> different(List<T> before, List<T> after) {
        Set<T> different = Collections.newSetFromMap(new IdentityHashMap<>());
        if (before != after) {
            different.addAll(before);
            after.stream().filter(one -> !different.remove(one)).forEach(different::add);
        }
        return different;
    }
}
