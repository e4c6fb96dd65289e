package io.slipway.universe.discovery.operation;

import java.util.Map;

/**
 * One kind of work on a node, such as {@code cleanup}. Runs on a thread of its own, one at a time on each node.
 */
@FunctionalInterface
public interface NodeOperation {
    /**
     * Does the work, which may take hours. A plan that was interrupted calls it again with the same parameters, so a
     * second call must continue or repeat the work without harm.
     *
     * @param parameters the values that the user has set, by name
     * @param progress to be called when the work advances
     * @return the result, in one sentence for people
     * @throws InterruptedException if the operator stopped the work
     * @throws RuntimeException if it failed; the message names the cause and the remedy
     */
    String run(Map<String, String> parameters, Progress progress) throws InterruptedException;

    /** Receives the progress of an operation. */
    @FunctionalInterface
    interface Progress {
        /**
         * Reports how far the work is.
         *
         * @param done units that are finished
         * @param total all units; 0 if that is unknown
         * @param unit what is counted, such as {@code bytes}
         */
        void report(long done, long total, String unit);
    }
}
