package io.slipway.placement;

import io.slipway.marathonapi.RunSpec;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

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

    /**
     * Tells the jobs where to ask.
     *
     * @param directory is asked before each launch
     * @param sharing tells for a job whether another definition uses one of its volumes, by whatever name
     * @param check gets a job before and after a change, and throws to refuse that
     */
    void findVolumesWith(
            Function<RunSpec, DataAccess> directory,
            Function<RunSpec, Predicate<RunSpec>> sharing,
            BiConsumer<RunSpec, RunSpec> check);

    /** Refuses the change of a job that would give it an empty volume in place of its data. */
    void checkChange(RunSpec before, RunSpec after);

    /** The other apps, pods and jobs that use a volume of this job. */
    List<RunSpec> sharingWith(RunSpec job);
}
