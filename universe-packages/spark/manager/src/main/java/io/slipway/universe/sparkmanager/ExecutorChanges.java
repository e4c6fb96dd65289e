package io.slipway.universe.sparkmanager;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares the states of an application that the service reports, and says what is new. An executor that is no longer
 * reported has ended, too. For one thread.
 */
final class ExecutorChanges {
    /** An executor has ended, or its data should move because it is preempted or its machine is drained. */
    record Change(
            String id,
            boolean ended,
            boolean released,
            @Nullable Integer exitCode,
            String message) {}

    private final Map<String, Boolean> live = new HashMap<>();
    private final Set<String> ended = new HashSet<>();

    /** @param executors the part {@code executors} of a state */
    List<Change> next(JsonNode executors) {
        List<Change> changes = new ArrayList<>();
        Set<String> reported = new HashSet<>();
        for (JsonNode executor : executors) {
            String id = executor.path("id").asText();
            reported.add(id);
            String state = executor.path("state").asText();
            boolean draining = state.equals("draining");
            if (state.equals("ended")) {
                live.remove(id);
                if (ended.add(id)) {
                    changes.add(change(executor, id, true));
                }
            } else if (!Boolean.TRUE.equals(live.put(id, draining)) && draining) {
                changes.add(change(executor, id, false));
            }
        }
        for (String id : List.copyOf(live.keySet())) {
            if (!reported.contains(id)) {
                live.remove(id);
                ended.add(id);
                changes.add(new Change(id, true, false, null, "the cluster no longer knows it"));
            }
        }
        ended.retainAll(reported);
        return changes;
    }

    private static Change change(JsonNode executor, String id, boolean ended) {
        JsonNode code = executor.path("exitCode");
        return new Change(
                id,
                ended,
                executor.path("released").asBoolean(),
                code.isInt() ? code.asInt() : null,
                executor.path("message").asText(""));
    }
}
