package io.slipway.universe.spark.application;

import java.util.List;

/**
 * What a restart must not forget of an application.
 *
 * @param nextExecutor the id of its next executor
 * @param ended why it has ended; empty while it runs
 */
public record SavedApplication(
        ApplicationSpec spec,
        List<Wanted> wanted,
        List<Executor> executors,
        int nextExecutor,
        long startedMs,
        long endedMs,
        String ended) {
    /** Copies the collections. */
    public SavedApplication {
        wanted = List.copyOf(wanted);
        executors = List.copyOf(executors);
    }
}
