package io.slipway.overview.rows;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.slipway.http.paths.Sight;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.JobsState;
import io.slipway.jobs.state.Run;
import io.slipway.jobs.state.Timetable;
import io.slipway.overview.list.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Jobs with the results of their last runs. */
public final class JobRows {
    /** Worst first. */
    private static final List<String> STATUSES = List.of("failed", "running", "succeeded", "new");

    private JobRows() {}

    /** The jobs that the caller sees. */
    public static List<Row> of(JobsState state, Sight sight) {
        return state.jobs().values().stream()
                .filter(entry -> sight.seesJob(entry.job().id()))
                .map(JobRows::row)
                .toList();
    }

    private static Row row(JobEntry entry) {
        Instant success = Objects.requireNonNullElse(entry.history().lastSuccessAt(), Instant.EPOCH);
        Instant failure = Objects.requireNonNullElse(entry.history().lastFailureAt(), Instant.EPOCH);
        Instant last = failure.isAfter(success) ? failure : success;
        String result = last.equals(Instant.EPOCH) ? "new" : failure.isAfter(success) ? "failed" : "succeeded";
        String status = entry.runs().isEmpty() ? result : "running";
        Instant next = entry.schedules().values().stream()
                .map(Timetable::nextStart)
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        Map<String, Object> columns =
                Map.of("severity", STATUSES.size() - 1 - STATUSES.indexOf(status), "last", last, "next", next);
        return new Row(entry.job().id(), status, entry.job().description(), columns, json -> {
            json.put("description", entry.job().description());
            for (String time : List.of("last", "next")) {
                if (Instant.EPOCH.equals(columns.get(time))) {
                    json.putNull(time);
                }
            }
            ArrayNode runs = json.putArray("runs");
            Stream.concat(entry.history().successful().stream(), entry.history().failed().stream())
                    .sorted(Comparator.comparing(Run::createdAt))
                    .forEach(run -> write(runs, run, entry.history().failed().contains(run)));
        });
    }

    private static void write(ArrayNode runs, Run run, boolean failed) {
        Run.End end = run.end();
        if (end != null) {
            runs.addObject()
                    .put("failed", failed)
                    .put("reason", end.reason())
                    .put("seconds", Duration.between(run.createdAt(), end.at()).toMillis() / 1000.0);
        }
    }
}
