package io.slipway.universe.spark.application;

import io.slipway.runtime.codes.FixedWording;
import io.slipway.universe.framework.Sharing;
import java.util.List;

/**
 * The present state of an application.
 *
 * @param version changes whenever the rest does
 * @param allowedCores the limit for its executors together
 * @param waiting why it does not get the executors that it wants; empty if it does
 * @param executors also those that ended lately
 * @param ended why it has ended; empty while it runs
 */
public record ApplicationView(
        ApplicationSpec spec,
        long version,
        List<Wanted> wanted,
        int allowedCores,
        String waiting,
        List<Executor> executors,
        long startedMs,
        long endedMs,
        String ended,
        Sharing sharing) {
    /** Copies the collections. */
    public ApplicationView {
        wanted = List.copyOf(wanted);
        executors = List.copyOf(executors);
    }

    /** Whether it has ended because a policy does not allow its executors. */
    public boolean isRefused() {
        return FixedWording.EXECUTORS_REFUSED.begins(ended);
    }
}
