package io.slipway.client;

import io.slipway.client.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Jobs that run by schedule or on request: {@code /v1/jobs}. Thread-safe. */
public final class Jobs {
    private static final String JOBS = "/v1/jobs";
    private static final String SCHEDULED = "/v0/scheduled-jobs";
    private static final String EVERYTHING = "?embed=activeRuns,schedules,history";

    private final ApiClient api;

    Jobs(ApiClient api) {
        this.api = api;
    }

    /** All jobs with their schedules and active runs, and only a summary of their history. */
    public List<Job> list() {
        return api.get(JOBS + "?embed=activeRuns,schedules,historySummary").items().stream()
                .map(Job::new)
                .toList();
    }

    /**
     * A job with its schedules, runs and history.
     *
     * @throws ClientException with status 404 if there is none
     */
    public Job get(String id) {
        return new Job(api.get(path(id) + EVERYTHING));
    }

    /** The same; empty if it does not exist. */
    public Optional<Job> find(String id) {
        return ApiClient.unlessMissing(() -> get(id));
    }

    /** Creates a job with the schedules in its definition. */
    public Job create(Json definition) {
        return new Job(api.send("POST", SCHEDULED, definition));
    }

    /** Replaces the definition of a job and all its schedules. */
    public Job update(String id, Json definition) {
        return new Job(api.send("PUT", SCHEDULED + "/" + Paths.segment(id), definition));
    }

    /**
     * Reads a job with its schedules, and replaces it with the definition that {@code edit} makes of that.
     *
     * @throws ClientException with status 412 if somebody has changed it between the two
     */
    public Job edit(String id, Function<Job, Json> edit) {
        ApiClient.Versioned read = api.read(path(id) + "?embed=schedules");
        return new Jobs(api.expecting(read.version())).update(id, edit.apply(new Job(read.json())));
    }

    /** Turns one schedule on or off, and changes nothing else. */
    public void enableSchedule(String job, String id, boolean enabled) {
        ApiClient.Versioned read = api.read(path(job) + "/schedules/" + Paths.segment(id));
        new Jobs(api.expecting(read.version())).updateSchedule(job, read.json().with("enabled", enabled));
    }

    /** Returns normally if permissions and policies allow a definition. Changes nothing. */
    public void check(String id, Json definition) {
        Job unused = preview(id, definition);
    }

    /** The same, and returns the job as it would be stored, with its schedules. */
    public Job preview(String id, Json definition) {
        return new Job(api.send("POST", SCHEDULED + "/" + Paths.segment(id) + "/check", definition));
    }

    /** @param stopRuns whether to stop active runs; otherwise they prevent the removal */
    public void remove(String id, boolean stopRuns) {
        Json unused = api.send("DELETE", path(id) + "?stopCurrentJobRuns=" + stopRuns, Json.MISSING);
    }

    /** Replaces a schedule, which is recognized by its id. */
    public void updateSchedule(String job, Json schedule) {
        String id = schedule.get("id").text("");
        Json unused = api.send("PUT", path(job) + "/schedules/" + Paths.segment(id), schedule);
    }

    /** Starts a run now. */
    public JobRun start(String id) {
        return new JobRun(api.send("POST", path(id) + "/runs", Json.MISSING));
    }

    /** @param request may have an interval ({@code from} and {@code to}) and variables ({@code env}) */
    public JobRun start(String id, Json request) {
        return new JobRun(api.send("POST", path(id) + "/runs", request));
    }

    /**
     * Queues a run for each time of a schedule after {@code from}, up to {@code to}. They run one at a time.
     *
     * @param schedule empty for the job's only one
     */
    public List<JobRun> backfill(String id, String schedule, Instant from, Instant to) {
        Json body = Json.object()
                .with("schedule", schedule)
                .with("from", from.toString())
                .with("to", to.toString());
        return api.send("POST", path(id) + "/backfill", body).items().stream()
                .map(JobRun::new)
                .toList();
    }

    /**
     * An active or ended run.
     *
     * @throws ClientException with status 404 if there is none, or if it is no longer in the history
     */
    public JobRun run(String job, String id) {
        return new JobRun(api.get(path(job) + "/runs/" + Paths.segment(id)));
    }

    /** Stops an active run. */
    public JobRun stop(String job, String id) {
        return new JobRun(api.send("POST", path(job) + "/runs/" + Paths.segment(id) + "/actions/stop", Json.MISSING));
    }

    private static String path(String id) {
        return JOBS + "/" + Paths.segment(id);
    }
}
