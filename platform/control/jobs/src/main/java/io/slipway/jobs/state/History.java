package io.slipway.jobs.state;

import io.slipway.runtime.skew.StoredTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The runs of a job that have ended, limited by number and age. Immutable.
 *
 * @param successCount all successful runs, also those that are no longer listed
 * @param failureCount the same for failed runs
 * @param lastSuccessAt null for never
 * @param lastFailureAt null for never
 * @param successful the latest successful runs, the oldest first
 * @param failed the latest failed runs
 * @param skipped the latest skipped runs
 */
public record History(
        long successCount,
        long failureCount,
        @Nullable Instant lastSuccessAt,
        @Nullable Instant lastFailureAt,
        List<Run> successful,
        List<Run> failed,
        List<Run> skipped) {
    /** The number of runs in each list, as in Metronome. */
    public static final int RUNS_MAX = 1_000;

    /** A run that ended so long ago is removed when the next one ends. */
    public static final Duration AGE_MAX = Duration.ofDays(366);

    /** No runs. */
    public static final History NONE = new History(0, 0, null, null, List.of(), List.of(), List.of());

    /** Copies the lists. */
    public History {
        successful = List.copyOf(successful);
        failed = List.copyOf(failed);
        skipped = List.copyOf(skipped);
    }

    /** A copy with a run that has ended. */
    History with(Run run) {
        Run.End end = Objects.requireNonNull(run.end());
        Instant at = end.at();
        return switch (end.outcome()) {
            case SUCCESS ->
                new History(
                        successCount + 1, failureCount, at, lastFailureAt, with(successful, run, at), failed, skipped);
            case FAILED ->
                new History(
                        successCount, failureCount + 1, lastSuccessAt, at, successful, with(failed, run, at), skipped);
            case SKIPPED ->
                new History(
                        successCount,
                        failureCount,
                        lastSuccessAt,
                        lastFailureAt,
                        successful,
                        failed,
                        with(skipped, run, at));
        };
    }

    private static List<Run> with(List<Run> runs, Run last, Instant now) {
        List<Run> all = new ArrayList<>(runs.size() + 1);
        Instant oldest = now.minus(AGE_MAX);
        for (Run run : runs.subList(Math.max(0, runs.size() + 1 - RUNS_MAX), runs.size())) {
            if (run.end() != null && run.end().at().isAfter(oldest)) {
                all.add(run);
            }
        }
        all.add(last);
        return all;
    }

    /** A time that a wrong clock has skipped can get its run later. */
    History withoutSkipped(String id) {
        return new History(
                successCount,
                failureCount,
                lastSuccessAt,
                lastFailureAt,
                successful,
                failed,
                skipped.stream().filter(run -> !run.id().equals(id)).toList());
    }

    /** The failed runs since the last success. Runs that a wrong clock has ended far in the future do not count. */
    public List<Run> failedSinceSuccess(Instant now) {
        Instant last = Objects.requireNonNullElse(lastSuccessAt, Instant.MIN);
        Instant success = StoredTimes.isAhead(last, now)
                ? successful.stream()
                        .map(History::endOf)
                        .filter(end -> !StoredTimes.isAhead(end, now))
                        .max(Instant::compareTo)
                        .orElse(Instant.MIN)
                : last;
        return failed.stream()
                .filter(run -> endOf(run).isAfter(success) && !StoredTimes.isAhead(endOf(run), now))
                .toList();
    }

    private static Instant endOf(Run run) {
        return Objects.requireNonNull(run.end()).at();
    }

    History after(JobsRecord.HistoryCut cut) {
        return new History(
                successCount,
                failureCount,
                lastSuccessAt,
                lastFailureAt,
                latest(successful, cut.successful()),
                latest(failed, cut.failed()),
                latest(skipped, cut.skipped()));
    }

    private static List<Run> latest(List<Run> runs, int count) {
        return runs.subList(Math.max(0, runs.size() - count), runs.size());
    }

    /** All listed runs. */
    public List<Run> all() {
        List<Run> all = new ArrayList<>(successful);
        all.addAll(failed);
        all.addAll(skipped);
        return all;
    }
}
