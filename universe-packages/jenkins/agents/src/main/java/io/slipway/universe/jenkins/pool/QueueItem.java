package io.slipway.universe.jenkins.pool;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A build in the queue of a controller.
 *
 * @param id unique at its controller
 * @param job the job with its folders, such as {@code team/shop}
 * @param label its label expression, or the name of the only node that matches; empty for any node, null if the
 *     controller does not report it
 * @param since when it could have started
 * @param why the controller's own message
 * @param needsNode whether it only waits for a node, now or in a few seconds
 */
public record QueueItem(long id, String job, @Nullable String label, Instant since, String why, boolean needsNode) {

    /** By the name that multibranch jobs give those. The controller keeps them from other agents by the same rule. */
    boolean isPullRequest() {
        return job.matches(".*/PR-[^/]*");
    }
}
