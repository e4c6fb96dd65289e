package io.slipway.topology.names;

import io.slipway.dns.names.Entry;
import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.Endpoint;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.TaskId;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.scheduler.instance.InstanceId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Which tasks of apps belong into DNS, by the scheduler's endpoints. Thread-safe, if one thread at a time calls
 * {@link #update}.
 */
final class Listings {
    private final EndpointFeed feed;
    private final Map<String, Entry.Listed> byTask = new ConcurrentHashMap<>();
    private PersistentMap<PathId, AppEndpoints> seen = PersistentMap.of();

    Listings(EndpointFeed feed) {
        this.feed = feed;
    }

    /** Reads the apps that have changed, and returns the ids of the tasks that are new or listed differently. */
    List<String> update() {
        PersistentMap<PathId, AppEndpoints> present = feed.apps();
        List<String> changed = new ArrayList<>();
        seen.changesTo(present, (id, before, after) -> {
            Set<String> remaining = new HashSet<>();
            for (Endpoint endpoint : endpoints(after)) {
                for (String task : endpoint.tasks()) {
                    Entry.Listed earlier = byTask.get(task);
                    Entry.Listed next = listed(endpoint.state(), earlier);
                    remaining.add(task);
                    if (next != earlier) {
                        byTask.put(task, next);
                        changed.add(task);
                    }
                }
            }
            endpoints(before).stream()
                    .flatMap(endpoint -> endpoint.tasks().stream())
                    .filter(task -> !remaining.contains(task))
                    .forEach(byTask::remove);
        });
        seen = present;
        return changed;
    }

    private static List<Endpoint> endpoints(@Nullable AppEndpoints app) {
        return app == null ? List.of() : app.endpoints();
    }

    /** A task that stood by does not begin to serve because it is to be stopped. */
    private static Entry.Listed listed(Endpoint.State state, Entry.@Nullable Listed earlier) {
        return switch (state) {
            case STANDBY -> Entry.Listed.NEVER;
            case STOPPING -> earlier == Entry.Listed.NEVER ? Entry.Listed.NEVER : Entry.Listed.LAST_RESORT;
            case READY, UNCHECKED, UNHEALTHY -> Entry.Listed.ALWAYS;
        };
    }

    /** Empty if the task is no endpoint. */
    Optional<Entry.Listed> of(String taskId) {
        return Optional.ofNullable(byTask.get(taskId));
    }

    /** Whether the task belongs to an app, and so should become an endpoint when it runs. */
    boolean expects(TaskId task) {
        return InstanceId.ofTask(task)
                .filter(ref -> feed.apps().containsKey(ref.instance().app()))
                .isPresent();
    }
}
