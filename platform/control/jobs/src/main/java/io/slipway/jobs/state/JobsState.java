package io.slipway.jobs.state;

import io.slipway.mesosapi.FrameworkId;
import io.slipway.runtime.collections.PersistentMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All jobs. Immutable; changed copies share what is equal.
 *
 * @param frameworkId the id at the master; null before the first subscription
 * @param jobs the jobs by id
 * @param active those of them that have a run, so that a search for runs does not visit all jobs
 * @param dependent those that depend on others
 * @param borrowing those that run on idle resources
 */
public record JobsState(
        @Nullable FrameworkId frameworkId,
        PersistentMap<String, JobEntry> jobs,
        PersistentMap<String, JobEntry> active,
        PersistentMap<String, JobEntry> dependent,
        PersistentMap<String, JobEntry> borrowing) {
    /** No jobs. */
    public static final JobsState EMPTY = new JobsState(null, PersistentMap.of());

    /** Creates the state of these jobs, with its indexes. */
    public JobsState(@Nullable FrameworkId frameworkId, PersistentMap<String, JobEntry> jobs) {
        this(
                frameworkId,
                jobs,
                index(jobs, JobsState::isActive),
                index(jobs, JobsState::isDependent),
                index(jobs, JobsState::isBorrowing));
    }

    private static PersistentMap<String, JobEntry> index(Map<String, JobEntry> jobs, Predicate<JobEntry> belongs) {
        Map<String, JobEntry> found = new HashMap<>(jobs);
        found.values().removeIf(belongs.negate());
        return PersistentMap.copyOf(found);
    }

    private static PersistentMap<String, JobEntry> updated(
            PersistentMap<String, JobEntry> index, JobEntry entry, boolean belongs) {
        return belongs
                ? index.with(entry.job().id(), entry)
                : index.without(entry.job().id());
    }

    private static boolean isActive(JobEntry entry) {
        return !entry.runs().isEmpty();
    }

    private static boolean isDependent(JobEntry entry) {
        return !entry.job().dependencies().isEmpty();
    }

    private static boolean isBorrowing(JobEntry entry) {
        return entry.job().run().scheduling().revocable();
    }

    /** The state after a record. Records about jobs that were removed have no effect. */
    public JobsState apply(JobsRecord record) {
        return switch (record) {
            case JobsRecord.FrameworkIdChanged changed ->
                new JobsState(changed.id(), jobs, active, dependent, borrowing);
            case JobsRecord.JobPut put -> {
                JobEntry before = jobs.get(put.job().id());
                yield with(before == null ? JobEntry.of(put.job()) : before.with(put.job()));
            }
            case JobsRecord.JobRemoved removed ->
                new JobsState(
                        frameworkId,
                        jobs.without(removed.job()),
                        active.without(removed.job()),
                        dependent.without(removed.job()),
                        borrowing.without(removed.job()));
            case JobsRecord.SchedulePut put -> {
                JobEntry entry = jobs.get(put.job());
                yield entry == null ? this : with(entry.with(put.schedule(), put.lastNominal()));
            }
            case JobsRecord.ScheduleRemoved removed -> {
                JobEntry entry = jobs.get(removed.job());
                yield entry == null ? this : with(entry.withoutSchedule(removed.schedule()));
            }
            case JobsRecord.RunPut put -> withRun(put.run());
            case JobsRecord.HistoryCut cut -> {
                JobEntry entry = jobs.get(cut.job());
                yield entry == null ? this : with(entry.with(entry.history().after(cut)));
            }
        };
    }

    /** Returns the runs that have not ended. */
    public Stream<Run> runs() {
        return active.values().stream().flatMap(entry -> entry.runs().values().stream());
    }

    private JobsState with(JobEntry entry) {
        return new JobsState(
                frameworkId,
                jobs.with(entry.job().id(), entry),
                updated(active, entry, isActive(entry)),
                updated(dependent, entry, isDependent(entry)),
                updated(borrowing, entry, isBorrowing(entry)));
    }

    private JobsState withRun(Run run) {
        JobEntry entry = jobs.get(run.job());
        if (entry == null) {
            return this;
        }
        boolean isNew = !entry.runs().containsKey(run.id()) && run.attempts().isEmpty();
        boolean usesSuccesses = isNew
                && run.nominal() == null
                && run.end() == null
                && entry.succeeded().containsAll(entry.job().dependencies());
        JobEntry changed = entry.with(run);
        JobsState next = with(usesSuccesses ? changed.withSucceeded(Set.of()) : changed);
        Run.End end = run.end();
        return end != null && end.outcome() == Run.Outcome.SUCCESS ? next.withSuccess(run.job()) : next;
    }

    private JobsState withSuccess(String parent) {
        JobsState next = this;
        for (JobEntry child : dependents(parent)) {
            Set<String> succeeded = new HashSet<>(child.succeeded());
            succeeded.add(parent);
            next = next.with(child.withSucceeded(succeeded));
        }
        return next;
    }

    /** The jobs that depend on this one. */
    public List<JobEntry> dependents(String parent) {
        return dependent.values().stream()
                .filter(entry -> entry.job().dependencies().contains(parent))
                .toList();
    }

    /** The dependencies of all jobs, by id. */
    public Map<String, List<String>> dependencies() {
        return jobs.values().stream()
                .collect(Collectors.toMap(
                        entry -> entry.job().id(), entry -> entry.job().dependencies()));
    }
}
