package io.slipway.placement;

import io.slipway.marathonapi.RunSpec;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The jobs that mount named volumes, as the scheduler sees them: it owns the volumes. Thread-safe; does not block. */
public interface VolumeGuests {
    /**
     * A job.
     *
     * @param tasks the ids of those that may run
     * @param waits whether a run needs a task
     */
    record Guest(RunSpec spec, List<String> tasks, boolean waits) {}

    /** All of them. */
    List<Guest> guests();

    /** Completes when {@link #guests} shows each launch that was being decided at the time of this call. */
    CompletableFuture<?> settled();

    /** Makes the jobs ask this function before each launch. */
    void findVolumesWith(Function<RunSpec, DataAccess> directory);
}
