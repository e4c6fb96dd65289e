package io.slipway.jobs.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.jobs.JobsFixture;
import io.slipway.jobs.definition.JobJson;
import io.slipway.json.Json;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppSize;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.mesosapi.TaskState;
import io.slipway.placement.DataAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Requests and responses of Metronome v1. */
class JobsApiTest {
    private static final String RUN = "\"run\":{\"cmd\":\"echo hello\",\"cpus\":0.1,\"mem\":32,\"disk\":0}";
    private static final String JOB = "{\"id\":\"reports.daily\"," + RUN + "}";
    private static final String NIGHTLY = "{\"id\":\"nightly\",\"cron\":\"30 2 * *"
            + " *\",\"timezone\":\"Europe/Berlin\",\"concurrencyPolicy\":\"FORBID\"}";

    private final JobsFixture jobs = new JobsFixture();

    private static List<String> names(JsonNode object) {
        List<String> names = new ArrayList<>();
        object.fieldNames().forEachRemaining(names::add);
        return names;
    }

    @Test
    void createsReadsChangesAndRemovesAJob() {
        JsonNode created = jobs.send(201, "POST", "/v1/jobs", JOB);
        assertThat(names(created)).containsExactly("id", "description", "labels", "dependencies", "run");
        assertThat(created.path("run").path("maxLaunchDelay").asInt()).isEqualTo(3600);
        assertThat(created.path("run").path("restart").path("policy").asText()).isEqualTo("NEVER");
        assertThat(jobs.get("/v1/jobs").get(0)).isEqualTo(created);
        assertThat(jobs.get("/v1/jobs/reports.daily")).isEqualTo(created);

        jobs.send(201, "POST", "/v1/jobs/reports.daily/schedules", NIGHTLY);
        String changed = "{\"description\":\"the report\",\"run\":{\"cmd\":\"echo bye\",\"cpus\":0.2,\"mem\":64}}";
        jobs.send(200, "PUT", "/v1/jobs/reports.daily", changed);
        JsonNode after = jobs.get("/v1/jobs/reports.daily?embed=schedules&embed=activeRuns,historySummary,history");
        assertThat(after.path("run").path("cmd").asText()).isEqualTo("echo bye");
        assertThat(after.path("schedules")).as("schedules are kept").hasSize(1);
        assertThat(names(after)).contains("activeRuns", "historySummary", "history");

        jobs.send(200, "DELETE", "/v1/jobs/reports.daily", "");
        assertThat(jobs.get("/v1/jobs")).isEmpty();
    }

    @Test
    void showsTheNextRunsOfASchedule() {
        jobs.send(201, "POST", "/v1/jobs", JOB);
        JsonNode schedule = jobs.send(201, "POST", "/v1/jobs/reports.daily/schedules", NIGHTLY);
        assertThat(schedule.path("nextRunAt").asText()).isEqualTo("2026-01-01T01:30:00.000+0000");
        assertThat(schedule.path("nextRuns")).hasSize(5);
        assertThat(schedule.path("startingDeadlineSeconds").asInt()).isEqualTo(900);
        assertThat(jobs.get("/v1/jobs/reports.daily/schedules").get(0)).isEqualTo(schedule);

        String off = NIGHTLY.replace("}", ",\"enabled\":false}");
        JsonNode disabled = jobs.send(200, "PUT", "/v1/jobs/reports.daily/schedules/nightly", off);
        assertThat(disabled.has("nextRunAt")).isFalse();
        jobs.pass(Duration.ofHours(3));
        assertThat(jobs.master().running()).isEmpty();
        jobs.send(200, "DELETE", "/v1/jobs/reports.daily/schedules/nightly", "");
        assertThat(jobs.get("/v1/jobs/reports.daily/schedules")).isEmpty();
    }

    @Test
    void takesAJobWithItsSchedulesInOneRequest() {
        String both = "{\"id\":\"reports.daily\"," + RUN + ",\"schedules\":[" + NIGHTLY + "]}";
        JsonNode created = jobs.send(201, "POST", "/v0/scheduled-jobs", both);
        assertThat(created.path("schedules").get(0).path("id").asText()).isEqualTo("nightly");
        String other = both.replace("nightly", "weekly").replace("30 2 * * *", "0 0 * * 1");
        JsonNode changed = jobs.send(200, "PUT", "/v0/scheduled-jobs/reports.daily", other);
        assertThat(changed.path("schedules")).hasSize(1);
        assertThat(changed.path("schedules").get(0).path("id").asText()).isEqualTo("weekly");
    }

    @Test
    void startsAndStopsRuns() {
        jobs.send(201, "POST", "/v1/jobs", JOB);
        JsonNode started = jobs.send(201, "POST", "/v1/jobs/reports.daily/runs", "");
        assertThat(started.path("id").asText()).matches("20260101000000[A-Za-z0-9]{5}");
        assertThat(started.path("status").asText()).isEqualTo("INITIAL");
        assertThat(started.path("completedAt").isNull()).isTrue();
        String run = "/v1/jobs/reports.daily/runs/" + started.path("id").asText();
        assertThat(jobs.get(run).path("status").asText()).isEqualTo("ACTIVE");
        assertThat(jobs.get("/v1/jobs/reports.daily/runs")).hasSize(1);
        assertThat(jobs.get(run).path("tasks").get(0).path("status").asText()).isEqualTo("TASK_RUNNING");

        assertThat(jobs.send(409, "DELETE", "/v1/jobs/reports.daily", "")
                        .path("message")
                        .asText())
                .startsWith("There are active job runs.");
        jobs.send(200, "POST", run + "/actions/stop", "");
        assertThat(jobs.master().running()).isEmpty();
        JsonNode ended = jobs.get(run);
        assertThat(ended.path("status").asText()).isEqualTo("FAILED");
        assertThat(ended.path("reason").asText()).isEqualTo("it was stopped on request");
        assertThat(jobs.get("/v1/jobs/reports.daily/runs")).isEmpty();
    }

    @Test
    void keepsTheHistory() {
        jobs.send(201, "POST", "/v1/jobs", JOB);
        for (TaskState state : List.of(TaskState.TASK_FINISHED, TaskState.TASK_FINISHED, TaskState.TASK_FAILED)) {
            jobs.send(201, "POST", "/v1/jobs/reports.daily/runs", "");
            jobs.pass(Duration.ofSeconds(10));
            jobs.master().end(jobs.master().running().get(0).taskId(), state, "exit 3");
        }
        JsonNode history = jobs.get("/v1/jobs/reports.daily?embed=history").path("history");
        assertThat(history.path("successCount").asInt()).isEqualTo(2);
        assertThat(history.path("failureCount").asInt()).isEqualTo(1);
        assertThat(history.path("lastSuccessAt").asText()).isEqualTo("2026-01-01T00:00:20.000+0000");
        JsonNode latest = history.path("successfulFinishedRuns").get(0);
        assertThat(names(latest)).containsExactly("id", "createdAt", "finishedAt", "tasks", "state");
        assertThat(latest.path("createdAt").asText()).isEqualTo("2026-01-01T00:00:10.000+0000");
        assertThat(history.path("failedFinishedRuns").get(0).path("reason").asText())
                .isEqualTo("exit 3");
        JsonNode second = jobs.get("/v1/jobs?embed=history&historyOffset=1&historyLimit=1")
                .at("/0/history");
        assertThat(second.path("successfulFinishedRuns")).containsExactly(history.at("/successfulFinishedRuns/1"));
        assertThat(jobs.get("/v1/jobs/reports.daily?embed=history&historyLimit=1")
                        .at("/history/successfulFinishedRuns"))
                .containsExactly(latest);
    }

    private int status(String method, String path, String body, ChangeReview review) {
        return jobs.send(HttpRequest.json(method, path, body).with(ChangeReview.class, review))
                .status();
    }

    @Test
    void aChangeOfAJobPassesTheChecksOfVolumes() {
        String job = "{\"id\": \"shop.thumbs\", \"run\": {\"cmd\": \"%s\", \"cpus\": 0.1, \"mem\": 32}}";
        jobs.volumes().findVolumesWith(any -> DataAccess.FREE, own -> other -> true, (earlier, later) -> {
            throw ValidationFailure.notValid("/", later.id() + " would have an empty volume");
        });

        assertThat(status("POST", "/v1/jobs", job.formatted("one"), ChangeReview.NONE))
                .isEqualTo(201);
        assertThat(status("PUT", "/v1/jobs/shop.thumbs", job.formatted("two"), ChangeReview.NONE))
                .isEqualTo(422);
    }

    @Test
    void aJobNeedsAccessToTheOtherUsersOfItsVolume() {
        String job = """
     {"id": "shop.%s", "run": {"cmd": "true", "cpus": 0.1, "mem": 32,
      "volumes": [{"containerPath": "data", "mode": "RW", "named": {"name": "files", "shared": true}}]}}""";
        jobs.volumes().findVolumesWith(any -> DataAccess.FREE, own -> other -> true, (earlier, later) -> {});
        ChangeReview confined = new ChangeReview() {
            @Override
            public void check(Group earlier, Group later) {}

            @Override
            public void checkVolumesOf(RunSpec other) {
                throw new ApiError(403, "no");
            }
        };

        assertThat(status("POST", "/v1/jobs", job.formatted("first"), confined)).isEqualTo(201);
        assertThat(status("PUT", "/v1/jobs/shop.first", job.formatted("first"), confined))
                .isEqualTo(200);
        assertThat(status("POST", "/v1/jobs", job.formatted("second"), confined))
                .isEqualTo(403);
        assertThat(status("POST", "/v1/jobs", JOB, confined)).isEqualTo(201);
    }

    @Test
    void changesNothingThatTheCallerMayNotChange() {
        jobs.send(201, "POST", "/v0/scheduled-jobs", "{\"id\":\"a\"," + RUN + ",\"schedules\":[" + NIGHTLY + "]}");
        jobs.send(201, "POST", "/v1/jobs/a/runs", "");
        String embedded = "/v1/jobs?embed=schedules&embed=activeRuns";
        JsonNode before = jobs.get(embedded);
        String run = "/v1/jobs/a/runs/"
                + before.get(0).path("activeRuns").get(0).path("id").asText();
        List<String> seen = new ArrayList<>();
        ChangeReview nothing = new ChangeReview() {
            @Override
            public void check(Group earlier, Group later) {
                seen.add(
                        "change " + earlier.allApps().keySet() + later.allApps().keySet());
                throw new ApiError(403, "no");
            }

            @Override
            public void checkEnding(Set<PathId> apps) {
                seen.add("use " + apps);
                throw new ApiError(403, "no");
            }
        };
        for (String[] request : new String[][] {
            {"POST", "/v1/jobs", JOB},
            {"POST", "/v0/scheduled-jobs", JOB},
            {"PUT", "/v1/jobs/a", "{" + RUN + "}"},
            {"PUT", "/v0/scheduled-jobs/a", "{" + RUN + "}"},
            {"POST", "/v1/jobs/a/schedules", NIGHTLY.replace("nightly", "other")},
            {"PUT", "/v1/jobs/a/schedules/nightly", NIGHTLY},
            {"DELETE", "/v1/jobs/a/schedules/nightly", ""},
            {"POST", "/v1/jobs/a/runs", ""},
            {"POST", run + "/actions/stop", ""},
            {"DELETE", "/v1/jobs/a?stopCurrentJobRuns=true", ""}
        }) {
            assertThat(status(request[0], request[1], request[2], nothing))
                    .as(request[0] + " " + request[1])
                    .isEqualTo(403);
        }
        assertThat(seen.subList(0, 4))
                .containsExactly(
                        "change [][/reports/daily]", "change [][/reports/daily]", "change [/a][/a]", "change [/a][/a]");
        assertThat(seen.subList(4, 10)).containsOnly("use [/a]");
        assertThat(jobs.get(embedded)).isEqualTo(before);
        assertThat(status("GET", "/v1/jobs/a/schedules", "", nothing)).isEqualTo(200);
    }

    @Test
    void answersLikeMetronomeForWhatDoesNotExist() {
        assertThat(jobs.send(404, "GET", "/v1/jobs/nope", "").path("message").asText())
                .isEqualTo("Job 'nope' does not exist");
        jobs.send(404, "POST", "/v1/jobs/nope/runs", "");
        jobs.send(404, "PUT", "/v1/jobs/nope", JOB);
        jobs.send(201, "POST", "/v1/jobs", JOB);
        jobs.send(409, "POST", "/v1/jobs", JOB);
        jobs.send(404, "GET", "/v1/jobs/reports.daily/runs/nope", "");
        jobs.send(404, "POST", "/v1/jobs/reports.daily/runs/nope/actions/stop", "");
        jobs.send(404, "PUT", "/v1/jobs/reports.daily/schedules/nightly", NIGHTLY);
        jobs.send(201, "POST", "/v1/jobs/reports.daily/schedules", NIGHTLY);
        jobs.send(409, "POST", "/v1/jobs/reports.daily/schedules", NIGHTLY);
        jobs.send(400, "GET", "/v1/jobs?embed=everything", "");
        jobs.send(405, "PATCH", "/v1/jobs", "{}");
    }

    @Test
    void refusesAnEmptyId() {
        assertThat(jobs.send(422, "POST", "/v1/jobs", "{\"id\":\"\"," + RUN + "}")
                        .at("/details/0/path")
                        .asText())
                .isEqualTo("/id");
    }

    @Test
    void storesNothingOfWhatIsRefused() {
        JsonNode refused = jobs.send(
                422,
                "POST",
                "/v0/scheduled-jobs",
                "{\"id\":\"a\"," + RUN + ",\"schedules\":[{\"id\":\"never\",\"cron\":\"0 0 30 2 *\"}]}");
        assertThat(refused.path("message").asText()).isEqualTo("Object is not valid");
        assertThat(refused.path("details").get(0).path("errors").get(0).asText())
                .startsWith("'0 0 30 2 *' never fires");
        jobs.send(422, "POST", "/v1/jobs", "{\"id\":\"a\"," + RUN + ",\"dependencies\":[{\"id\":\"nope\"}]}");
        assertThat(jobs.get("/v1/jobs")).isEmpty();
    }

    @Test
    void warnsOfFieldsThatAreIgnored() {
        String both = "{\"id\":\"a\"," + RUN + ",\"lables\":{},\"schedules\":[" + NIGHTLY + "]}";
        HttpResponse.Full response = jobs.send("POST", "/v1/jobs", both);
        assertThat(response.status()).isEqualTo(201);
        assertThat(response.headers().all("X-Slipway-Warning"))
                .containsExactly(
                        "unknown field /lables is ignored; did you mean 'labels'?",
                        "schedules are ignored here; send the job to /v0/scheduled-jobs, or add them at"
                                + " /v1/jobs/<id>/schedules");
    }

    @Test
    void listsRunsThatWaitForResources() {
        jobs.send(201, "POST", "/v1/jobs", "{\"id\":\"big\",\"run\":{\"cmd\":\"echo hello\",\"cpus\":64,\"mem\":32}}");
        String run = jobs.send(201, "POST", "/v1/jobs/big/runs", "").path("id").asText();
        assertThat(jobs.get("/v1/queue").toString())
                .isEqualTo("[{\"jobId\":\"big\",\"runs\":[{\"runId\":\"" + run + "\"}]}]");
        assertThat(jobs.get("/v1/jobs/big/runs").get(0).path("reason").asText()).contains("node-1 has 4 CPUs free");
        jobs.pass(Duration.ofMinutes(61));
        assertThat(jobs.get("/v1/jobs/big/runs/" + run).path("reason").asText())
                .startsWith("it was not launched within its maxLaunchDelay of 3600 s: agent node-1 has 4 CPUs free");
    }

    private static String job(String id, String more) {
        return "{\"id\":\"" + id + "\"," + RUN + more.replace('\'', '"') + "}";
    }

    @Test
    void listsJobsInPages() {
        List.of("c", "a", "b").forEach(id -> jobs.send(201, "POST", "/v1/jobs", job(id, "")));
        assertThat(jobs.get("/v1/jobs?offset=1&limit=1").findValuesAsText("id")).containsExactly("b");
        assertThat(jobs.get("/v1/jobs?offset=3")).isEmpty();
        jobs.send(400, "GET", "/v1/jobs?limit=-1", "");
    }

    @Test
    void refusesTheDefinitionOfAnotherJobOrSchedule() {
        jobs.send(201, "POST", "/v1/jobs", job("a", ""));
        jobs.send(201, "POST", "/v1/jobs/a/schedules", NIGHTLY);
        assertThat(jobs.send(422, "PUT", "/service/metronome/v1/jobs/a", JOB).toString())
                .contains("'a' does not match definition's id ('reports.daily')");
        String weekly = NIGHTLY.replace("nightly", "weekly");
        jobs.send(422, "PUT", "/service/metronome/v1/jobs/a/schedules/nightly", weekly);
        jobs.send(422, "PUT", "/v1/jobs/a/schedules/nightly", weekly);
        jobs.send(422, "PUT", "/v1/jobs/a", JOB);
        jobs.send(422, "PUT", "/v0/scheduled-jobs/a", JOB);
    }

    @Test
    void aDependencyOfAnotherTeamDoesNotBindTheOwner() {
        String after = ",'dependencies':[{'id':'bank.old'}]";
        jobs.send(201, "POST", "/v1/jobs", job("bank.old", ""));
        jobs.send(201, "POST", "/v1/jobs", job("bank.next", after));
        jobs.send(201, "POST", "/v1/jobs", job("shop.dep", after));
        ChangeReview bank = new ChangeReview() {
            @Override
            public void check(Group earlier, Group later) {}

            @Override
            public void checkEnding(Set<PathId> apps) {
                if (apps.contains(PathId.parse("/shop/dep"))) {
                    throw new ApiError(403, "no");
                }
            }
        };
        assertThat(status("DELETE", "/v1/jobs/bank.old", "", bank)).isEqualTo(409);
        assertThat(status("DELETE", "/v1/jobs/bank.next", "", bank)).isEqualTo(200);
        assertThat(status("DELETE", "/v1/jobs/bank.old", "", bank)).isEqualTo(200);

        JsonNode left = jobs.get("/v1/jobs/shop.dep");
        assertThat(left.at("/missingDependencies/0").asText()).isEqualTo("bank.old");
        jobs.send(200, "PUT", "/v1/jobs/shop.dep", left.toString());
        jobs.send(201, "POST", "/v1/jobs", job("bank.old", ""));
        jobs.send(201, "POST", "/v1/jobs/bank.old/runs", "");
        jobs.master().end(jobs.master().running().get(0).taskId(), TaskState.TASK_FINISHED, "");
        assertThat(jobs.get("/v1/jobs/shop.dep/runs")).hasSize(1);
    }

    @Test
    void jobsHaveTheSizeLimitOfApps() {
        String large = "x".repeat(3_000_000);
        for (String field : List.of(",'description':'" + large + "'", ",'labels':{'a':'" + large + "'}")) {
            assertThat(jobs.send(422, "POST", "/v1/jobs", job("a", field)).toString())
                    .contains("the limit is 2097152");
        }
        assertThat(jobs.get("/v1/jobs")).isEmpty();
    }

    @Test
    void aStoredJobAboveTheLimitRunsAndShrinksButDoesNotGrow() {
        String large = job("a", ",'description':'more" + "x".repeat(3_000_000) + "'");
        jobs.store(JobJson.job(Json.parse(large), null).job());
        jobs.failOver(Duration.ZERO);
        jobs.send(201, "POST", "/v1/jobs/a/runs", "");
        jobs.send(200, "PUT", "/v1/jobs/a", large.replace("more", ""));
        jobs.send(422, "PUT", "/v1/jobs/a", large);
        jobs.send(422, "POST", "/v1/jobs/a/schedules", NIGHTLY);
        jobs.send(200, "DELETE", "/v1/jobs/a?stopCurrentJobRuns=true", "");
    }

    @Test
    void jobsAndActiveRunsCountForTheBudgetOfTheirTeam() {
        ChangeReview roomForOne = new ChangeReview() {
            @Override
            public void check(Group earlier, Group later) {}

            @Override
            public void checkGrowth(PathId id, String what, LongSupplier size) {
                if (size.getAsLong() >= 2 * AppSize.OVERHEAD) {
                    throw new ApiError(403, "full");
                }
            }
        };
        assertThat(Stream.of("shop.a", "bank.a", "shop.b")
                        .map(id -> status("POST", "/v1/jobs", job(id, ""), roomForOne)))
                .containsExactly(201, 201, 403);
        assertThat(Stream.of("shop.a", "bank.a", "shop.a")
                        .map(id -> status("POST", "/v1/jobs/" + id + "/runs", "", roomForOne)))
                .containsExactly(201, 201, 403);
    }
}
