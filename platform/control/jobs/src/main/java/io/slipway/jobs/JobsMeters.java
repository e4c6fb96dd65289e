package io.slipway.jobs;

import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.JobsState;
import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.metrics.Metrics;
import java.util.List;
import java.util.function.Supplier;

/** The metrics of jobs. */
public final class JobsMeters {
    /** All metrics, with their help texts. */
    public static final List<Meter> ALL = List.of(
            Meter.gauge("jobs", "Jobs."),
            Meter.gauge("jobs.runs.active", "Runs of jobs that have not ended."),
            Meter.counter("jobs.runs.launched", "Tasks launched for runs of jobs."),
            Meter.counter("jobs.runs.preempted", "Tasks of runs that were preempted or evicted."),
            Meter.counter("jobs.runs.ended", "Ended runs of jobs, by outcome.", "outcome"));

    private JobsMeters() {}

    static void register(Metrics metrics, Supplier<JobsState> state) {
        metrics.declare(ALL);
        metrics.gauge("jobs", () -> state.get().jobs().size());
        metrics.gauge(
                "jobs.runs.active",
                () -> state.get().jobs().values().stream()
                        .map(JobEntry::runs)
                        .mapToInt(runs -> runs.size())
                        .sum());
    }
}
