package io.slipway.universe.jenkins.pool;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Statistics of builds: waiting times, CPU time by job, and agents that ended during a build. */
final class BuildStats {
    private static final int MAX_WAITS = 200;
    private static final int MAX_LABELS = 200;
    private static final int MAX_JOBS = 2000;
    private static final int MAX_BROKEN = 50;

    private final Map<String, Deque<Duration>> waits = new TreeMap<>();
    private final Map<String, SavedState.Usage> jobs = new TreeMap<>();
    private final Map<String, Instant> running = new HashMap<>();
    private final Deque<PoolStatus.Broken> broken = new ArrayDeque<>();

    BuildStats(Map<String, SavedState.Usage> jobs) {
        this.jobs.putAll(jobs);
    }

    Map<String, SavedState.Usage> jobs() {
        return jobs;
    }

    /** Compares a controller's queue with the previous one: a build that has left it got a node. */
    void queue(Controller before, List<QueueItem> items, Instant asked) {
        Set<Long> present = items.stream().map(QueueItem::id).collect(Collectors.toSet());
        for (QueueItem item : before.queue) {
            LabelExpression label = before.label(item);
            if (item.needsNode() && label != null && !present.contains(item.id())) {
                waited(label.isAny() ? "any" : label.text(), Duration.between(item.since(), asked));
            }
        }
    }

    private void waited(String label, Duration time) {
        if (waits.size() >= MAX_LABELS && !waits.containsKey(label)) {
            return;
        }
        Deque<Duration> last = waits.computeIfAbsent(label, name -> new ArrayDeque<>());
        last.addLast(time.isNegative() ? Duration.ZERO : time);
        if (last.size() > MAX_WAITS) {
            last.removeFirst();
        }
    }

    /** Compares an agent's builds with the previous ones. */
    void builds(Agent agent, List<String> now, @Nullable Template template, Instant asked) {
        for (String build : now) {
            running.putIfAbsent(agent.name + " " + build, asked);
        }
        for (String build : agent.builds) {
            Instant begun = now.contains(build) ? null : running.remove(agent.name + " " + build);
            Template.Version version = agent.version == null && template != null ? template.version() : agent.version;
            if (begun != null && version != null) {
                double seconds = Duration.between(begun, asked).toMillis() / 1000.0;
                ended(job(build), seconds * version.cpusPerBuild());
            }
        }
    }

    private void ended(String job, double cpuSeconds) {
        if (jobs.size() >= MAX_JOBS && !jobs.containsKey(job)) {
            return;
        }
        jobs.merge(
                job,
                new SavedState.Usage(1, cpuSeconds),
                (all, one) -> new SavedState.Usage(all.builds() + 1, all.cpuSeconds() + one.cpuSeconds()));
    }

    /** The job of a build such as {@code shop #12}. */
    static String job(String build) {
        return build.replaceFirst(" #\\d+$", "");
    }

    /**
     * The task of an agent ended. If it has builds, they fail without a reason at the controller, so it is recorded
     * here.
     */
    void taskEnded(Agent agent, Instant now) {
        if (agent.node == Agent.NodeState.GONE || agent.unfinishedBuilds().isEmpty()) {
            return;
        }
        broken.addFirst(new PoolStatus.Broken(
                agent.name,
                agent.template,
                agent.unfinishedBuilds(),
                now,
                agent.location == null ? null : agent.location.agentId(),
                agent.endMessage));
        if (broken.size() > MAX_BROKEN) {
            broken.removeLast();
        }
    }

    /** The last agents that ended during a build, the latest first. */
    List<PoolStatus.Broken> broken() {
        return List.copyOf(broken);
    }

    /** By label: how long builds waited. */
    Map<String, PoolStatus.Waits> waits() {
        Map<String, PoolStatus.Waits> all = new TreeMap<>();
        waits.forEach((label, last) -> {
            List<Duration> sorted = new ArrayList<>(last);
            sorted.sort(null);
            all.put(label, new PoolStatus.Waits(sorted.size(), percentile(sorted, 50), percentile(sorted, 95)));
        });
        return all;
    }

    private static double percentile(List<Duration> sorted, int percent) {
        int index = (sorted.size() * percent + 99) / 100 - 1;
        return sorted.get(Math.max(0, index)).toMillis() / 1000.0;
    }
}
