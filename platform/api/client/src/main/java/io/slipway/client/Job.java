package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A job.
 *
 * @param json the complete object
 */
public record Job(Json json) {
    public String id() {
        return json.get("id").text("");
    }

    /** Its schedules. */
    public List<Json> schedules() {
        return json.get("schedules").items();
    }

    /** Its runs that have not ended. */
    public List<JobRun> activeRuns() {
        return json.get("activeRuns").items().stream().map(JobRun::new).toList();
    }

    /** Its listed runs that have ended, the newest first. Without their tasks, see {@link Jobs#run}. */
    public List<JobRun> endedRuns() {
        List<JobRun> runs = new ArrayList<>();
        add(runs, "successfulFinishedRuns", "SUCCESS");
        add(runs, "failedFinishedRuns", "FAILED");
        add(runs, "skippedFinishedRuns", "SKIPPED");
        runs.sort(Comparator.comparing(JobRun::createdAt)
                .thenComparing(JobRun::id)
                .reversed());
        return runs;
    }

    private void add(List<JobRun> runs, String list, String status) {
        for (Json run : json.get("history").get(list).items()) {
            runs.add(new JobRun(run.with("status", status)
                    .with("completedAt", run.get("finishedAt"))
                    .with("tasks", Json.array(List.of()))));
        }
    }
}
