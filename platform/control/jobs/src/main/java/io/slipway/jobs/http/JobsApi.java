package io.slipway.jobs.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.MetricsPage;
import io.slipway.http.Overload;
import io.slipway.http.ParsedBody;
import io.slipway.http.PathParameters;
import io.slipway.http.Precondition;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.PathSegments;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.http.paths.Target;
import io.slipway.jobs.Jobs;
import io.slipway.jobs.decision.Operations;
import io.slipway.jobs.definition.Job;
import io.slipway.jobs.definition.JobApp;
import io.slipway.jobs.definition.JobJson;
import io.slipway.jobs.definition.RunRequest;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.JobsState;
import io.slipway.jobs.state.Run;
import io.slipway.jobs.state.Timetable;
import io.slipway.json.Json;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.mesosapi.TaskOwner;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.codes.Warning;
import io.slipway.runtime.metrics.Metrics;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The API of Metronome v1. Answers have some fields more, such as the next runs of a schedule and why a run waits.
 *
 * @see <a href="https://github.com/dcos/metronome">Metronome</a>
 */
public final class JobsApi implements HttpHandler {
    private static final String JOBS = "/v1/jobs";
    private static final String SCHEDULED = "/v0/scheduled-jobs";

    /** Where DC/OS serves Metronome. */
    private static final String PREFIX = "/service/metronome";

    private static final String JOB = JOBS + "/{id}";
    private static final String SCHEDULE = JOB + "/schedules/{schedule}";
    private static final String RUN = JOB + "/runs/{run}";
    private static final Set<String> SCHEDULES = Set.of("schedules");
    private static final Target IN_PATH = (request, path) -> pathOf(path.get("id"));
    private static final Target IN_BODY =
            (request, path) -> pathOf(ParsedBody.peek(request, JsonNode.class, AppRequests::parse)
                    .path("id")
                    .asText());
    private static final Parameter EMBED =
            new Parameter("embed", "[text]", "What to add: activeRuns, schedules, history or historySummary.");

    private static final Routes<JobsApi> ROUTES = Routes.of(
            Route.of("listJobs", "GET", JOBS, Need.VIEW, "Lists the jobs.")
                    .shows(Shows.OWN)
                    .query(
                            EMBED,
                            Parameter.whole("offset", "Leave out so many."),
                            Parameter.whole("limit", "At most so many."))
                    .returns(200, "[Job]")
                    .by((api, request, path) -> api.list(request)),
            Route.of("createJob", "POST", JOBS, Need.CHANGE, "Creates a job.")
                    .about(IN_BODY)
                    .reads("Job")
                    .returns(201, "Job")
                    .by((api, request, path) -> api.create(request, false)),
            Route.of("getJob", "GET", JOB, Need.VIEW, "Returns a job.")
                    .shows(Shows.OWN)
                    .query(EMBED)
                    .returns(200, "Job")
                    .by(JobsApi::show),
            Route.of("putJob", "PUT", JOB, Need.CHANGE, "Replaces a job.")
                    .about(IN_PATH)
                    .reads("Job")
                    .returns(200, "Job")
                    .by((api, request, path) -> api.update(request, path.get("id"), false)),
            Route.of("deleteJob", "DELETE", JOB, Need.CHANGE, "Deletes a job.")
                    .about(IN_PATH)
                    .query(Parameter.flag("stopCurrentJobRuns", "Stop its runs."))
                    .returns(200, "Job")
                    .by(JobsApi::remove),
            Route.of("createScheduledJob", "POST", SCHEDULED, Need.CHANGE, "Creates a job with its schedules.")
                    .about(IN_BODY)
                    .reads("Job")
                    .returns(201, "Job")
                    .by((api, request, path) -> api.create(request, true)),
            Route.of("putScheduledJob", "PUT", SCHEDULED + "/{id}", Need.CHANGE, "Replaces a job and its schedules.")
                    .about(IN_PATH)
                    .reads("Job")
                    .returns(200, "Job")
                    .by((api, request, path) -> api.update(request, path.get("id"), true)),
            Route.of("checkJob", "POST", SCHEDULED + "/{id}/check", Need.CHANGE, "Checks a job against the policies.")
                    .about(IN_PATH)
                    .reads("Job")
                    .returns(200, "Job")
                    .by((api, request, path) -> api.checkPolicies(request, path.get("id"))),
            Route.of("listSchedules", "GET", JOB + "/schedules", Need.VIEW, "Lists the schedules of a job.")
                    .shows(Shows.OWN)
                    .returns(200, "[Schedule]")
                    .by((api, request, path) -> api.read(
                            path, entry -> api.views.job(entry, SCHEDULES).get("schedules"))),
            Route.of("addSchedule", "POST", JOB + "/schedules", Need.CHANGE, "Adds a schedule to a job.")
                    .about(IN_PATH)
                    .reads("Schedule")
                    .returns(201, "Schedule")
                    .by(JobsApi::addSchedule),
            Route.of("getSchedule", "GET", SCHEDULE, Need.VIEW, "Returns a schedule.")
                    .shows(Shows.OWN)
                    .returns(200, "Schedule")
                    .by((api, request, path) -> api.showSchedule(path.get("id"), path.get("schedule"))),
            Route.of("putSchedule", "PUT", SCHEDULE, Need.CHANGE, "Replaces a schedule.")
                    .about(IN_PATH)
                    .reads("Schedule")
                    .returns(200, "Schedule")
                    .by(JobsApi::updateSchedule),
            Route.of("deleteSchedule", "DELETE", SCHEDULE, Need.CHANGE, "Removes a schedule.")
                    .about(IN_PATH)
                    .returns(200, "Schedule")
                    .by(JobsApi::removeSchedule),
            Route.of("listRuns", "GET", JOB + "/runs", Need.VIEW, "Lists the active runs of a job.")
                    .shows(Shows.OWN)
                    .returns(200, "[JobRun]")
                    .by((api, request, path) ->
                            api.read(path, entry -> Json.array(entry.runs().values(), api.views::run))),
            Route.of("startRun", "POST", JOB + "/runs", Need.CHANGE, "Starts a run.")
                    .about(IN_PATH)
                    .reads(RunRequest.class)
                    .returns(201, "JobRun")
                    .by(JobsApi::start),
            Route.of("backfill", "POST", JOB + "/backfill", Need.CHANGE, "Starts the runs of a past period.")
                    .about(IN_PATH)
                    .reads(RunRequest.class)
                    .returns(201, "[JobRun]")
                    .by(JobsApi::backfill),
            Route.of("getRun", "GET", RUN, Need.VIEW, "Returns a run.")
                    .shows(Shows.OWN)
                    .returns(200, "JobRun")
                    .by((api, request, path) -> api.showRun(path, path.get("run"))),
            Route.of("stopRun", "POST", RUN + "/actions/stop", Need.CHANGE, "Stops a run.")
                    .about(IN_PATH)
                    .returns(200, "JobRun")
                    .by(JobsApi::stop));

    /** What it serves. */
    public static final Component COMPONENT =
            Component.of("jobs", JOBS, SCHEDULED).serves(ROUTES);

    /** The same API as a service, as in DC/OS. */
    public static final Component SERVICE = COMPONENT
            .alias("jobs, as a service", PREFIX)
            .passes(Route.passed("GET", "/v1/queue", Need.VIEW, "the runs that wait")
                    .shows(Shows.OWN))
            .passes(Route.passed("GET", "/v1/metrics", Need.VIEW, "the metrics of the leader")
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed("GET", "/ping|info|leader", Need.VIEW, "what Metronome says about itself")
                    .shows(Shows.NO_DEFINITIONS))
            .measured(PREFIX, PREFIX + JOBS, PREFIX + SCHEDULED);

    private final Jobs jobs;
    private final Views views;
    private final Router router = ROUTES.router(this)
            .onFailure(ApiError.class, JobsApi::refused)
            .onFailure(NotLeadingException.class, JobsApi::notLeading)
            .onFailure(RejectedExecutionException.class, full -> Overload.answer("The master is overloaded"));

    /**
     * Creates the API.
     *
     * @param version the version of Slipway
     * @param leader the address of this master, as clients reach it
     */
    public JobsApi(Jobs jobs, Metrics metrics, String version, String leader) {
        this.jobs = jobs;
        this.views = new Views(jobs);
        MetricsPage metricsPage = new MetricsPage(metrics);
        router.on("GET", "/ping", (request, path) -> done(HttpResponse.text(200, "pong")))
                .on(
                        "GET",
                        "/info",
                        (request, path) -> done(
                                json(200, Json.object().put("version", version).put("libVersion", version))))
                .on(
                        "GET",
                        "/leader",
                        (request, path) -> done(json(200, Json.object().put("leader", leader))))
                .on("GET", "/v1/metrics", (request, path) -> done(metricsPage.answer(request)))
                .on("GET", "/v1/queue", (request, path) -> queue(request));
        SERVICE.requirePermissions(PREFIX, router);
    }

    private static List<String> pathOf(String id) {
        return List.of(PathId.absolute(TaskOwner.ofJob(id).path()).toString());
    }

    private CompletionStage<HttpResponse> list(HttpRequest request) {
        Set<String> embeds = embeds(request);
        Page page = Page.of(request, "offset", "limit");
        Page runs = Page.ofHistory(request);
        return jobs.read()
                .thenApply(
                        state -> HttpResponse.json(200, views.list(state, seen(state, request), page, embeds, runs)));
    }

    private CompletionStage<HttpResponse> show(HttpRequest request, PathParameters path) {
        Set<String> embeds = embeds(request);
        Page runs = Page.ofHistory(request);
        return jobs.change(operations -> {
            JobEntry entry = operations.job(path.get("id"));
            return Precondition.tagged(json(200, views.job(operations.state(), entry, embeds, runs)), version(entry));
        });
    }

    /** Of the definition with its schedules; runs do not change it. */
    private static String version(JobEntry entry) {
        return Precondition.versionOf(JobJson.write(entry.job()).toString()
                + Json.array(entry.schedules().values(), one -> JobJson.write(one.schedule())));
    }

    private static void check(HttpRequest request, Operations operations, String id) {
        Precondition.of(request)
                .check(
                        "the job " + id,
                        Optional.ofNullable(operations.state().jobs().get(id)).map(JobsApi::version));
    }

    private CompletionStage<HttpResponse> remove(HttpRequest request, PathParameters path) {
        boolean stop = request.query().flag("stopCurrentJobRuns", false);
        return change(
                200,
                operations -> views.job(
                        usable(request, operations, path).remove(path.get("id"), stop, JobReview.of(request)::mayUse),
                        Set.of()));
    }

    private CompletionStage<HttpResponse> create(HttpRequest request, boolean withSchedules) {
        return define(201, request, "", (operations, sent) -> {
            JobJson.Read read = sent.job(null, withSchedules);
            JobReview.of(request).checkChange(null, read.job(), jobs.volumes());
            sent.refuseMistakes(null, read, jobs::hasSecret);
            JobEntry created = operations.create(read.job(), withSchedules ? read.schedules() : List.of());
            return views.job(created, withSchedules ? SCHEDULES : Set.of());
        });
    }

    private CompletionStage<HttpResponse> update(HttpRequest request, String id, boolean withSchedules) {
        return define(200, request, id, (operations, sent) -> {
            check(request, operations, id);
            JobEntry before = operations.job(id);
            JobJson.Read read = sent.job(before, withSchedules);
            JobReview.of(request).checkChange(before.job(), read.job(), jobs.volumes());
            sent.refuseMistakes(before.job(), read, jobs::hasSecret);
            JobEntry updated = operations.update(read.job(), read.schedules(), withSchedules);
            return views.job(updated, withSchedules ? SCHEDULES : Set.of());
        });
    }

    /** It changes nothing, and does not need the secrets and jobs that the definition names. */
    private CompletionStage<HttpResponse> checkPolicies(HttpRequest request, String id) {
        return define(200, request, id, (operations, sent) -> {
            JobEntry before = operations.state().jobs().get(id);
            JobJson.Read read = sent.job(before, true);
            JobReview.of(request).checkDryRun(before == null ? null : before.job(), read.job());
            return JobJson.write(read.job()).set("schedules", Json.array(read.schedules(), JobJson::write));
        });
    }

    /** The operations, if the caller may remove, schedule, start and stop the job in the path. */
    private static Operations usable(HttpRequest request, Operations operations, PathParameters path) {
        JobReview.of(request).checkUse(operations.job(path.get("id")).job());
        check(request, operations, path.get("id"));
        return operations;
    }

    private CompletionStage<HttpResponse> addSchedule(HttpRequest request, PathParameters path) {
        String job = path.get("id");
        return write(
                201,
                request,
                (operations, sent) ->
                        views.schedule(job, usable(request, operations, path).addSchedule(job, sent.schedule(null))));
    }

    private CompletionStage<HttpResponse> showSchedule(String job, String id) {
        return jobs.change(operations -> Precondition.tagged(
                json(200, views.schedule(job, operations.schedule(job, id))), version(operations.job(job))));
    }

    private CompletionStage<HttpResponse> updateSchedule(HttpRequest request, PathParameters path) {
        return write(200, request, (operations, sent) -> {
            String job = path.get("id");
            Timetable before = usable(request, operations, path).schedule(job, path.get("schedule"));
            return views.schedule(job, operations.updateSchedule(job, sent.schedule(before)));
        });
    }

    private CompletionStage<HttpResponse> removeSchedule(HttpRequest request, PathParameters path) {
        String job = path.get("id");
        return change(
                200,
                operations -> views.schedule(
                        job, usable(request, operations, path).removeSchedule(job, path.get("schedule"))));
    }

    private CompletionStage<HttpResponse> showRun(PathParameters path, String id) {
        String unknown = "Job Run not found: job '" + path.get("id") + "' has no run '" + id + "'";
        return read(path, entry -> entry.run(id).map(views::run).orElseThrow(() -> new ApiError(404, unknown)));
    }

    private CompletionStage<HttpResponse> stop(HttpRequest request, PathParameters path) {
        return change(
                200, operations -> views.run(usable(request, operations, path).stop(path.get("id"), path.get("run"))));
    }

    private CompletionStage<HttpResponse> start(HttpRequest request, PathParameters path) {
        // Metronome ignores the body, so its clients send anything.
        boolean object =
                new String(request.body(), StandardCharsets.UTF_8).strip().startsWith("{");
        RunRequest wanted = RunRequest.read(
                object ? ParsedBody.take(request, JsonNode.class, AppRequests::parse) : Json.object(), false);
        Run.Interval interval =
                wanted.from() == null || wanted.to() == null ? null : new Run.Interval(wanted.from(), wanted.to());
        return change(201, limited(request, operations -> {
            Job job = usable(request, operations, path).job(path.get("id")).job();
            if (!wanted.env().isEmpty()) { // variables can change what a program does with its secrets
                JobReview.of(request).checkChange(job, job.with(wanted.env()), jobs.volumes());
            }
            return views.run(request.headers()
                    .first("Idempotency-Key")
                    .filter(key -> !key.isBlank())
                    .map(key -> operations.startOnce(job.id(), interval, wanted.env(), key + " " + request.text()))
                    .orElseGet(() -> operations.start(job.id(), interval, wanted.env())));
        }));
    }

    private CompletionStage<HttpResponse> backfill(HttpRequest request, PathParameters path) {
        RunRequest wanted = RunRequest.read(ParsedBody.take(request, JsonNode.class, AppRequests::parse), true);
        Instant from = Objects.requireNonNull(wanted.from());
        return change(
                201,
                limited(
                        request,
                        operations -> Json.array(
                                usable(request, operations, path)
                                        .backfill(path.get("id"), wanted.schedule(), from, wanted.to()),
                                views::run)));
    }

    private CompletionStage<HttpResponse> queue(HttpRequest request) {
        return jobs.read()
                .thenApply(state -> json(
                        200,
                        Json.array(
                                seen(state, request).stream()
                                        .filter(entry ->
                                                entry.runs().values().stream().anyMatch(Run::needsTask))
                                        .toList(),
                                entry -> Json.object()
                                        .put("jobId", entry.job().id())
                                        .set(
                                                "runs",
                                                Json.array(
                                                        entry.runs().values().stream()
                                                                .filter(Run::needsTask)
                                                                .toList(),
                                                        run -> Json.object().put("runId", run.id()))))));
    }

    /** What a client wants to see of a job: {@code embed=a&embed=b} or {@code embed=a,b}. */
    private static Set<String> embeds(HttpRequest request) {
        Set<String> known = Set.of("activeRuns", "schedules", "history", "historySummary");
        return request.query().all("embed").stream()
                .flatMap(value -> Arrays.stream(value.split(",")))
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .peek(value -> {
                    if (!known.contains(value)) {
                        throw new ApiError(
                                400,
                                "Unknown embed option '" + value + "'; expected one of "
                                        + String.join(
                                                ", ", known.stream().sorted().toList()));
                    }
                })
                .collect(Collectors.toSet());
    }

    private CompletionStage<HttpResponse> read(PathParameters path, Function<JobEntry, JsonNode> view) {
        return change(200, operations -> view.apply(operations.job(path.get("id"))));
    }

    private CompletionStage<HttpResponse> change(int status, Function<Operations, JsonNode> operation) {
        return jobs.change(operation).thenApply(body -> json(status, body));
    }

    /** The body is read within the change, because it is completed from what it replaces. */
    private CompletionStage<HttpResponse> write(
            int status, HttpRequest request, BiFunction<Operations, JobRequest, JsonNode> operation) {
        return write(status, request, new JobRequest(request), operation);
    }

    /** As {@link #write}, after the image has been looked up. That uses secrets, so permissions are checked first. */
    private CompletionStage<HttpResponse> define(
            int status, HttpRequest request, String id, BiFunction<Operations, JobRequest, JsonNode> operation) {
        JobRequest sent = new JobRequest(request);
        return jobs.change(operations -> {
                    JobEntry before = operations.state().jobs().get(id);
                    Optional<Job> job = sent.withNewImage(before);
                    job.ifPresent(one -> JobReview.of(request).checkDryRun(before == null ? null : before.job(), one));
                    return job;
                })
                .thenCompose(job -> job.map(one -> jobs.checkImages(JobApp.of(one)))
                        .orElse(CompletableFuture.completedFuture(List.of())))
                .thenCompose(warnings -> {
                    warnings.stream().filter(Warning::isHarmful).findFirst().ifPresent(warning -> {
                        throw ValidationFailure.notValid("/run/docker/image", warning.message());
                    });
                    return write(status, request, sent, operation);
                });
    }

    private CompletionStage<HttpResponse> write(
            int status, HttpRequest request, JobRequest sent, BiFunction<Operations, JobRequest, JsonNode> operation) {
        return jobs.change(limited(request, operations -> operation.apply(operations, sent)))
                .thenApply(body -> {
                    HttpResponse.Full response = json(status, body);
                    Headers headers = response.headers();
                    for (String remark : sent.remarks()) {
                        headers = headers.with("X-Slipway-Warning", remark.replaceAll("[^ -~]", "?"));
                    }
                    return response.withHeaders(headers);
                });
    }

    private static Function<Operations, JsonNode> limited(
            HttpRequest request, Function<Operations, JsonNode> operation) {
        return operations -> {
            JobsState before = operations.state();
            JsonNode answer = operation.apply(operations);
            JobReview.of(request).checkSizes(before, operations.state());
            return answer;
        };
    }

    private static HttpResponse.Full json(int status, JsonNode body) {
        return HttpResponse.json(status, Json.bytes(body));
    }

    private static CompletionStage<HttpResponse> done(HttpResponse response) {
        return CompletableFuture.completedFuture(response);
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        try {
            checkSight(request);
        } catch (ApiError e) {
            return CompletableFuture.completedStage(refused(e));
        }
        return router.handle(request);
    }

    private static void checkSight(HttpRequest request) {
        List<String> path = PathSegments.of(request.path());
        if (path.size() > 2 && !Sight.of(request).seesJob(path.get(2))) {
            throw new ApiError(403, Sight.hidden("Job '" + path.get(2) + "'"));
        }
    }

    private static List<JobEntry> seen(JobsState state, HttpRequest request) {
        Sight sight = Sight.of(request);
        return state.jobs().values().stream()
                .filter(entry -> sight.seesJob(entry.job().id()))
                .toList();
    }

    /** Metronome's bodies have no code. */
    private static HttpResponse refused(ApiError error) {
        return json(error.status(), error.body());
    }

    private static HttpResponse notLeading(NotLeadingException cause) {
        return HttpResponse.message(
                503,
                "This master does not lead now: " + cause.getMessage()
                        + ". Whether the request took effect is not known; read, then try again.");
    }
}
