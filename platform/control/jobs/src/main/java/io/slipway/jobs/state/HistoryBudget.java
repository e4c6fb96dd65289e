package io.slipway.jobs.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Limits the memory for the histories of all jobs together. The teams with the most lose runs first, and within a team
 * the longest lists, so frequent jobs do not displace the runs of rare ones. The latest run of each outcome stays.
 * Pure.
 */
public final class HistoryBudget {
    /** As much as for the earlier versions of apps. */
    public static final long BYTES = 64L << 20;

    /** The approximate memory of a run or a task, without its message. */
    private static final long ENTRY_BYTES = 450;

    private HistoryBudget() {}

    /** The records that make the histories fit, with a tenth to spare; none while they are within the budget. */
    public static List<JobsRecord> cuts(JobsState state, long budget) {
        Map<String, List<JobEntry>> teams = state.jobs().values().stream()
                .collect(Collectors.groupingBy(entry -> entry.job().team(), TreeMap::new, Collectors.toList()));
        long[] sizes =
                teams.values().stream().mapToLong(jobs -> listSizes(jobs).sum()).toArray();
        if (LongStream.of(sizes).sum() <= budget) {
            return List.of();
        }
        long perTeam = level(LongStream.of(sizes), budget / 10 * 9);
        List<JobsRecord> cuts = new ArrayList<>();
        for (List<JobEntry> jobs : teams.values()) {
            long perList = level(listSizes(jobs), perTeam);
            for (JobEntry entry : jobs) {
                History history = entry.history();
                JobsRecord.HistoryCut cut = new JobsRecord.HistoryCut(
                        entry.job().id(),
                        fitting(history.successful(), perList),
                        fitting(history.failed(), perList),
                        fitting(history.skipped(), perList));
                if (!history.after(cut).equals(history)) {
                    cuts.add(cut);
                }
            }
        }
        return List.copyOf(cuts);
    }

    private static LongStream listSizes(List<JobEntry> jobs) {
        return jobs.stream()
                .map(JobEntry::history)
                .flatMap(history -> Stream.of(history.successful(), history.failed(), history.skipped()))
                .mapToLong(runs -> runs.stream().mapToLong(HistoryBudget::size).sum());
    }

    /** The highest limit for each size with which their sum is within the budget. */
    private static long level(LongStream sizes, long budget) {
        long[] sorted = sizes.sorted().toArray();
        long left = budget;
        for (int i = 0; i < sorted.length; i++) {
            long share = left / (sorted.length - i);
            if (sorted[i] > share) {
                return share;
            }
            left -= sorted[i];
        }
        return budget;
    }

    private static int fitting(List<Run> runs, long bytes) {
        long used = 0;
        for (int kept = 0; kept < runs.size(); kept++) {
            used += size(runs.get(runs.size() - 1 - kept));
            if (used > bytes) {
                return Math.max(1, kept);
            }
        }
        return runs.size();
    }

    private static long size(Run run) {
        Run.End end = run.end();
        return ENTRY_BYTES
                + (end == null ? 0 : end.reason().length())
                + run.attempts().stream()
                        .mapToLong(task -> ENTRY_BYTES + task.message().length())
                        .sum();
    }
}
