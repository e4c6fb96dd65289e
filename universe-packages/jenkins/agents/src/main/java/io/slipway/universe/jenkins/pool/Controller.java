package io.slipway.universe.jenkins.pool;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The known state of one controller. */
final class Controller {
    /** A build whose label is still unknown after this time is treated like one without a label. */
    private static final Duration LABEL_TIMEOUT = Duration.ofSeconds(10);

    final String name;
    List<QueueItem> queue = List.of();
    Instant queueAt = Instant.MIN;
    Instant nodesAt = Instant.MIN;
    Instant reachableSince = Instant.MIN;
    /** Why it is unreachable; null if it is reachable. */
    @Nullable
    String problem = "not contacted yet";
    /** False until it has responded or failed for the first time. */
    boolean contacted;

    private Instant problemSince = Instant.MIN.plusSeconds(1);

    /** By waiting build: the last known label expression. */
    private final Map<Long, LabelExpression> labels = new HashMap<>();

    /** By build: since when it waits for a node, by the pool's clock. */
    private final Map<Long, Instant> waitingSince = new HashMap<>();

    private Set<String> awaited = Set.of();

    /** The waiting builds for which an agent was replaced because it did not take them. */
    final Set<Long> retried = new HashSet<>();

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
        contacted = true;
    }

    boolean hasFailedSince(Instant then) {
        return !problemSince.isBefore(then);
    }

    /** After a failure, it is reachable again when both the queue and the nodes were read. */
    void responded(Instant asked) {
        if (problem != null && !queueAt.isBefore(problemSince) && !nodesAt.isBefore(problemSince)) {
            problem = null;
            reachableSince = asked;
            contacted = true;
        }
    }

    /** Applies the queue. {@code nodes} returns the template of a placeholder node, null for other nodes. */
    void queue(List<QueueItem> items, Instant asked, java.util.function.Function<String, @Nullable String> nodes) {
        queue = List.copyOf(items);
        queueAt = asked;
        Set<Long> ids = items.stream().map(QueueItem::id).collect(Collectors.toSet());
        labels.keySet().retainAll(ids);
        waitingSince.keySet().retainAll(ids);
        retried.retainAll(ids);
        for (QueueItem item : items) {
            if (item.needsNode()) {
                waitingSince.putIfAbsent(item.id(), asked);
            } else {
                waitingSince.remove(item.id());
            }
            String label = item.label();
            if (label != null) {
                String template = nodes.apply(label);
                labels.put(item.id(), LabelExpression.of(template == null ? label : template));
            } else if (hasWaited(item, LABEL_TIMEOUT)) {
                labels.putIfAbsent(item.id(), LabelExpression.of(""));
            }
        }
        awaited = labels.values().stream().map(LabelExpression::text).collect(Collectors.toSet());
    }

    /** Whether a build has waited for a node for longer than that. */
    boolean hasWaited(QueueItem item, Duration time) {
        return waitingSince.getOrDefault(item.id(), queueAt).plus(time).isBefore(queueAt);
    }

    /** Whether a build waits for this node by name. */
    boolean awaits(String node) {
        return awaited.contains(node);
    }

    /** The label expression of a build; null if unknown. */
    @Nullable
    LabelExpression label(QueueItem item) {
        return labels.get(item.id());
    }
}
