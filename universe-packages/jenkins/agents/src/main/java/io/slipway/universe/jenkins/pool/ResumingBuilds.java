package io.slipway.universe.jenkins.pool;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The builds that need one agent although none of its executors shows them. A restarted Jenkins first reports idle
 * nodes, then queues each running pipeline for its node by name, and resumes it when that node is online. So a
 * pipeline only counts as ended if it left its executor while the pool was watching.
 */
final class ResumingBuilds {
    /** How long a pipeline that vanished unobserved may take to appear in the queue. */
    private static final Duration KNOWN_GRACE = Duration.ofMinutes(5);

    /** The same for a pipeline that may have started between the last poll and an outage. */
    private static final Duration UNKNOWN_GRACE = Duration.ofMinutes(1);

    private final List<String> interrupted = new ArrayList<>();
    private List<String> running = List.of();
    private Instant interruptedAt = Instant.MIN;
    private Instant outageEnded = Instant.MIN;
    private boolean awaited;

    /** Sets the pipelines that ran when the pool stopped. */
    void restore(List<String> pipelines, Instant now) {
        interrupted.addAll(pipelines);
        interruptedAt = now;
    }

    /**
     * Applies the pipelines on the node's executors.
     *
     * @param observed whether the pool and the agent were in contact with the controller since the last report
     */
    void update(List<String> pipelines, boolean observed, Instant now) {
        List<String> vanished = without(running, pipelines);
        without(pipelines, running).forEach(interrupted::remove);
        if (!observed && !vanished.isEmpty()) {
            restore(vanished, now);
        } else if (!awaited && now.isAfter(interruptedAt.plus(KNOWN_GRACE))) {
            interrupted.clear();
        }
        running = pipelines;
    }

    /** Counts repetitions, because parallel branches of a pipeline have the same name. */
    private static List<String> without(List<String> builds, List<String> others) {
        List<String> rest = new ArrayList<>(builds);
        others.forEach(rest::remove);
        return rest;
    }

    /** The controller answers again after so long that it may have restarted. */
    void outageEnded(Instant now) {
        outageEnded = now;
        interruptedAt = now;
    }

    void setAwaited(boolean byQueuedBuild) {
        awaited = byQueuedBuild;
    }

    /** Whether a build in the queue waits for the node by name. */
    boolean isAwaited() {
        return awaited;
    }

    /** Whether a build may still come back to the node. */
    boolean isExpected(Instant now) {
        return awaited || !interrupted.isEmpty() || now.isBefore(outageEnded.plus(UNKNOWN_GRACE));
    }

    List<String> interrupted() {
        return List.copyOf(interrupted);
    }

    /** The running and the interrupted pipelines. */
    List<String> pipelines() {
        return Stream.concat(running.stream(), interrupted.stream()).toList();
    }
}
