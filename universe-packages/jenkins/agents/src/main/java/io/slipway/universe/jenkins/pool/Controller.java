package io.slipway.universe.jenkins.pool;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The known state of one controller. */
final class Controller {
    final String name;
    List<QueueItem> queue = List.of();
    Instant queueAt = Instant.MIN;
    Instant nodesAt = Instant.MIN;
    Instant reachableSince = Instant.MIN;
    /** Why it is unreachable; null if it is reachable. */
    @Nullable
    String problem = "not contacted yet";

    private Instant problemSince = Instant.MIN.plusSeconds(1);

    /** By waiting build: the last known label expression. */
    private final Map<Long, LabelExpression> labels = new HashMap<>();

    Controller(String name) {
        this.name = name;
    }

    /** Whether its data is recent enough to act on. */
    boolean isFresh(Instant now, Duration limit) {
        return problem == null
                && !queueAt.plus(limit).isBefore(now)
                && !nodesAt.plus(limit).isBefore(now);
    }

    void failed(String reason, Instant now) {
        problem = reason;
        problemSince = now;
    }

    /** After a failure, it is reachable again when both the queue and the nodes were read. */
    void responded(Instant asked) {
        if (problem != null && !queueAt.isBefore(problemSince) && !nodesAt.isBefore(problemSince)) {
            problem = null;
            reachableSince = asked;
        }
    }

    /** Applies the queue. {@code nodes} returns the template of a node of the pool, null for other nodes. */
    void queue(List<QueueItem> items, Instant asked, java.util.function.Function<String, @Nullable String> nodes) {
        queue = List.copyOf(items);
        queueAt = asked;
        labels.keySet().retainAll(items.stream().map(QueueItem::id).collect(Collectors.toSet()));
        for (QueueItem item : items) {
            String label = item.label();
            if (label != null) {
                String template = nodes.apply(label);
                labels.put(item.id(), LabelExpression.of(template == null ? label : template));
            }
        }
    }

    /** The label expression of a build; null if unknown. */
    @Nullable
    LabelExpression label(QueueItem item) {
        return labels.get(item.id());
    }
}
