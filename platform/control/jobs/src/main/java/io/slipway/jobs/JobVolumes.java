package io.slipway.jobs;

import io.slipway.jobs.decision.Launches;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.JobsState;
import io.slipway.jobs.state.Run;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.placement.DataAccess;
import io.slipway.placement.VolumeGuests;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Connects jobs with the named volumes of the scheduler. Thread-safe. */
final class JobVolumes implements VolumeGuests {
    private final Supplier<JobsState> state;
    private final Supplier<Optional<Group>> groups;
    private final Supplier<CompletableFuture<?>> turn;
    private volatile Function<RunSpec, DataAccess> directory =
            any -> DataAccess.blocked("the volumes are not known yet");

    private volatile Function<RunSpec, Predicate<RunSpec>> sharing = job -> other -> false;

    private volatile BiConsumer<RunSpec, RunSpec> check = (before, after) -> {};

    /** @param turn completes after the decision that is being made */
    JobVolumes(Supplier<JobsState> state, Supplier<Optional<Group>> groups, Supplier<CompletableFuture<?>> turn) {
        this.state = state;
        this.groups = groups;
        this.turn = turn;
    }

    DataAccess access(RunSpec job) {
        return DataUse.of(job).named().isEmpty() ? DataAccess.FREE : directory.apply(job);
    }

    /** Why the volumes of a run keep it from starting. */
    Optional<String> obstacle(Run run) {
        return Optional.ofNullable(state.get().jobs().get(run.job()))
                .flatMap(this::guest)
                .map(guest -> access(guest.spec()).obstacle())
                .filter(why -> !why.isEmpty());
    }

    @Override
    public List<Guest> guests() {
        return state.get().jobs().values().stream()
                .flatMap(entry -> guest(entry).stream())
                .toList();
    }

    private Optional<Guest> guest(JobEntry entry) {
        Collection<Run> runs = entry.runs().values();
        try {
            return groups.get()
                    .filter(any -> entry.job().run().hasNamedVolumes())
                    .map(tree -> new Guest(
                            Launches.app(entry.job(), tree),
                            runs.stream()
                                    .flatMap(run -> run.task().stream())
                                    .map(task -> task.taskId().value())
                                    .toList(),
                            runs.stream().anyMatch(Run::needsTask)));
        } catch (ValidationFailure e) {
            return Optional.empty(); // its runs fail with this reason
        }
    }

    @Override
    public CompletableFuture<?> settled() {
        return turn.get();
    }

    @Override
    public void findVolumesWith(
            Function<RunSpec, DataAccess> directory,
            Function<RunSpec, Predicate<RunSpec>> sharing,
            BiConsumer<RunSpec, RunSpec> check) {
        this.directory = directory;
        this.sharing = sharing;
        this.check = check;
    }

    @Override
    public void checkChange(RunSpec before, RunSpec after) {
        check.accept(before, after);
    }

    @Override
    public List<RunSpec> sharingWith(RunSpec job) {
        if (DataUse.of(job).named().isEmpty()) {
            return List.of();
        }
        Group root = groups.get().orElseThrow(() -> new ApiError(503, "the volumes are not known yet; try again"));
        return Stream.concat(
                        root.allRunSpecs(),
                        guests().stream()
                                .map(Guest::spec)
                                .filter(other -> !other.id().equals(job.id())))
                .filter(sharing.apply(job))
                .toList();
    }
}
