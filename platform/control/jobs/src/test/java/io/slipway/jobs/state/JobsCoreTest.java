package io.slipway.jobs.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.jobs.definition.Job;
import io.slipway.jobs.definition.JobJson;
import io.slipway.jobs.schedule.Schedule;
import io.slipway.json.Json;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JobsCoreTest {
    private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");
    private static final Job LOAD = job("load", "");
    private static final Job REPORT = job("report", ",\"dependencies\":[{\"id\":\"load\"}]");
    private static final Schedule HOURLY = Schedule.of("hourly", "0 * * * *", ZoneId.of("Europe/Berlin"));

    private static Job job(String id, String more) {
        return JobJson.job(
                        Json.parse(
                                "{\"id\":\"" + id + "\",\"labels\":{\"team\":\"a\"},\"run\":{\"cmd\":\"echo \\u00e4\","
                                        + "\"env\":{\"A\":\"1\"}}" + more + "}"),
                        null)
                .job();
    }

    private static Run run(String id, Instant nominal) {
        return Run.created(
                "load", id, new Run.Nominal("hourly", nominal, nominal.minusSeconds(3600)), nominal, nominal);
    }

    private static final Run STARTED = run("hourly-202606011200", NOON)
            .with(Attempt.launched(new TaskId("load_x.1"), new AgentId("a"), "node-1", NOON))
            .withTask(Attempt.launched(new TaskId("load_x.1"), new AgentId("a"), "node-1", NOON)
                    .in(TaskState.TASK_RUNNING, NOON.plusSeconds(1), "it runs"))
            .stopping("enough");

    private static final List<JobsRecord> RECORDS = List.of(
            new JobsRecord.FrameworkIdChanged(new FrameworkId("f-1")),
            new JobsRecord.JobPut(LOAD),
            new JobsRecord.JobPut(REPORT),
            new JobsRecord.SchedulePut("load", HOURLY, NOON.minusSeconds(7200)),
            new JobsRecord.RunPut(
                    run("hourly-202606011100", NOON.minusSeconds(3600)).ended(Run.Outcome.SUCCESS, NOON, "")),
            new JobsRecord.RunPut(STARTED),
            new JobsRecord.RunPut(
                    run("hourly-202606011000", NOON.minusSeconds(7200)).ended(Run.Outcome.SKIPPED, NOON, "too late")));

    private static JobsCore core(List<JobsRecord> records) {
        JobsCore core = new JobsCore();
        records.forEach(core::apply);
        return core;
    }

    @Test
    void readsTheRecordsThatItWrites() {
        JobsCore core = new JobsCore();
        for (JobsRecord record : RECORDS) {
            assertThat(core.decode(core.encode(record))).isEqualTo(record);
        }
        for (JobsRecord record : List.of(
                new JobsRecord.FrameworkIdChanged(null),
                new JobsRecord.ScheduleRemoved("load", "hourly"),
                new JobsRecord.JobRemoved("load"))) {
            assertThat(core.decode(core.encode(record))).isEqualTo(record);
        }
    }

    @Test
    void restoresTheWholeStateFromASnapshot() {
        JobsCore core = core(RECORDS);
        JobsCore restored = new JobsCore();
        restored.restore(core.frozen().get());
        assertThat(restored.state()).isEqualTo(core.state());
        assertThat(entry(restored, "load").history().successful()).hasSize(1);
        assertThat(entry(restored, "report").succeeded()).containsExactly("load");
        restored.restore(new byte[0]);
        assertThat(restored.state()).isEqualTo(JobsState.EMPTY);
    }

    private static JobEntry entry(JobsCore core, String id) {
        return Objects.requireNonNull(core.state().jobs().get(id));
    }

    @Test
    void refusesRecordsOfLaterVersions() {
        byte[] later = "{\"type\":\"job-moved\",\"v\":1}".getBytes(StandardCharsets.UTF_8);
        assertThatThrownBy(() -> new JobsCore().decode(later))
                .hasMessageContaining("'job-moved'; start the newer version");
        byte[] other = "{\"type\":\"job-put\",\"v\":2}".getBytes(StandardCharsets.UTF_8);
        assertThatThrownBy(() -> new JobsCore().decode(other)).hasMessageContaining("has version 2");
    }

    @Test
    void theLastNominalTimeNeverGoesBack() {
        JobsCore core = core(RECORDS);
        Timetable timetable =
                Objects.requireNonNull(entry(core, "load").schedules().get("hourly"));
        assertThat(timetable.lastNominal()).isEqualTo(NOON);
        assertThat(timetable.nextStart()).isEqualTo(NOON.plusSeconds(3600));
    }

    @Test
    void ignoresRunsOfRemovedJobs() {
        JobsCore core = core(RECORDS);
        core.apply(new JobsRecord.JobRemoved("load"));
        JobsState before = core.state();
        core.apply(new JobsRecord.RunPut(STARTED));
        assertThat(core.state()).isEqualTo(before);
    }

    @Test
    void limitsTheHistoryByNumberAndAge() {
        History history = History.NONE;
        for (int i = 0; i < History.RUNS_MAX + 5; i++) {
            history =
                    history.with(run("r" + i, NOON.plusSeconds(i)).ended(Run.Outcome.FAILED, NOON.plusSeconds(i), ""));
        }
        assertThat(history.failed()).hasSize(History.RUNS_MAX);
        assertThat(history.failed().get(0).id()).isEqualTo("r5");
        assertThat(history.failureCount()).isEqualTo(History.RUNS_MAX + 5);
        Instant later = NOON.plus(Duration.ofDays(400));
        history = history.with(run("late", later).ended(Run.Outcome.FAILED, later, ""));
        assertThat(history.failed()).hasSize(1);
    }

    @Test
    void theLongestHistoriesOfTheLargestTeamMakeRoom() {
        JobsCore core = new JobsCore();
        Map.of("shop.often", 900, "shop.also", 500, "shop.rare", 10, "bank.daily", 400)
                .forEach((id, runs) -> {
                    core.apply(new JobsRecord.JobPut(job(id, "")));
                    for (int i = 0; i < runs; i++) {
                        core.apply(new JobsRecord.RunPut(
                                Run.created(id, "r" + i, null, NOON, NOON).ended(Run.Outcome.FAILED, NOON, "")));
                    }
                });
        long thousandRuns = 450_000;

        HistoryBudget.cuts(core.state(), thousandRuns).forEach(cut -> core.apply(core.decode(core.encode(cut))));

        assertThat(Stream.of("shop.often", "shop.also", "shop.rare", "bank.daily")
                        .map(id -> entry(core, id).history().failed().size()))
                .containsExactly(245, 245, 10, 400);
        assertThat(entry(core, "shop.often").history().failed().get(244).id()).isEqualTo("r899");
        assertThat(entry(core, "shop.often").history().failureCount()).isEqualTo(900);
        assertThat(HistoryBudget.cuts(core.state(), thousandRuns)).isEmpty();
    }
}
