package io.slipway.agent.fetch;

import io.slipway.agent.jdk.Jdk;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Fetches versions of Java that the machine lacks. Major versions are in the order of preference. Thread-safe. */
public interface JavaFetcher {
    /**
     * Starts to fetch one of these versions.
     *
     * @param order says where the masters are
     * @param result gets the runtime before the fetch is done, on another thread
     */
    TaskFetcher.Fetching start(
            List<Integer> majors, TaskFetcher.Order order, Consumer<String> progress, Consumer<Jdk> result);

    /**
     * Why none of these versions can be fetched, and what to do; empty if one can. Blocks for some seconds.
     *
     * @param bundled the names of the archives that the masters have
     */
    Optional<String> problem(List<Integer> majors, List<String> bundled);
}
