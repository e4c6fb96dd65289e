package io.slipway.jobs.http;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.jobs.Jobs;
import io.slipway.jobs.definition.JobJson;
import io.slipway.jobs.state.Attempt;
import io.slipway.jobs.state.History;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.JobsState;
import io.slipway.jobs.state.Run;
import io.slipway.jobs.state.Timetable;
import io.slipway.json.Json;
import io.slipway.marathonapi.QueueJson;
import io.slipway.runtime.codes.WaitReason;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Jobs, schedules and runs in the JSON of Metronome. */
final class Views {
    /** How many of the next runs are listed. */
    private static final int NEXT_RUNS = 5;

    /** Such as {@code 2016-07-15T13:02:59.735+0000}. */
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd'T'HH:mm:ss.SSSxx", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final Jobs jobs;

    Views(Jobs jobs) {
        this.jobs = jobs;
    }

    /** @param embeds what to add: {@code activeRuns}, {@code schedules},  {@code historySummary} */
    ObjectNode job(JobEntry entry, Set<String> embeds) {
        ObjectNode json = JobJson.write(entry.job());
        if (embeds.contains("activeRuns")) {
            json.set("activeRuns", Json.array(entry.runs().values(), this::run));
        }
        if (embeds.contains("schedules")) {
            json.set(
                    "schedules",
                    Json.array(
                            entry.schedules().values(),
                            timetable -> schedule(entry.job().id(), timetable)));
        }
        if (embeds.contains("historySummary")) {
            json.set("historySummary", summary(entry.history()));
        }
        return json;
    }

    /** The same with its dependencies that were removed, and a page of {@code history} if that is embedded. */
    ObjectNode job(JobsState state, JobEntry entry, Set<String> embeds, Page runs) {
        ObjectNode json = job(entry, embeds);
        List<String> missing = entry.job().dependencies().stream()
                .filter(parent -> !state.jobs().containsKey(parent))
                .toList();
        if (!missing.isEmpty()) {
            json.set("missingDependencies", Json.texts(missing));
        }
        if (embeds.contains("history")) {
            ObjectNode history = summary(entry.history());
            history.set("successfulFinishedRuns", finished(runs, entry.history().successful()));
            history.set("failedFinishedRuns", finished(runs, entry.history().failed()));
            history.set("skippedFinishedRuns", finished(runs, entry.history().skipped()));
            json.set("history", history);
        }
        return json;
    }

    /**
     * The list of jobs, written one by one because their histories are large. As in Metronome, a job only has {@code
     * activeRuns} if there are some; the command line of DC/OS shows any other job as running.
     */
    byte[] list(JobsState state, List<JobEntry> entries, Page page, Set<String> embeds, Page runs) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = Json.generator(bytes)) {
            out.writeStartArray();
            for (JobEntry entry : page.from(entries)) {
                ObjectNode json = job(state, entry, embeds, runs);
                if (entry.runs().isEmpty()) {
                    json.remove("activeRuns");
                }
                out.writeTree(json);
            }
            out.writeEndArray();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
        return bytes.toByteArray();
    }

    private static ObjectNode summary(History history) {
        ObjectNode json =
                Json.object().put("successCount", history.successCount()).put("failureCount", history.failureCount());
        put(json, "lastSuccessAt", history.lastSuccessAt());
        put(json, "lastFailureAt", history.lastFailureAt());
        return json;
    }

    /** The newest run first. */
    private static ArrayNode finished(Page page, List<Run> runs) {
        List<Run> newest = new ArrayList<>(runs);
        Collections.reverse(newest);
        return Json.array(page.from(newest), run -> {
            ObjectNode json = Json.object().put("id", run.id());
            put(json, "createdAt", run.createdAt());
            Run.End end = run.end();
            put(json, "finishedAt", end == null ? null : end.at());
            json.set(
                    "tasks",
                    Json.texts(run.attempts().stream()
                            .map(attempt -> attempt.taskId().value())
                            .toList()));
            return withDetails(json, run, end == null ? "" : end.reason());
        });
    }

    ObjectNode schedule(String job, Timetable timetable) {
        ObjectNode json = JobJson.write(timetable.schedule());
        Instant next = timetable.nextStart();
        if (next != null) {
            put(json, "nextRunAt", next);
        }
        json.set(
                "nextRuns",
                Json.texts(timetable.schedule().nextStarts(job, timetable.lastNominal(), NEXT_RUNS).stream()
                        .map(TIME::format)
                        .toList()));
        return json;
    }

    ObjectNode run(Run run) {
        Run.End end = run.end();
        ObjectNode json =
                Json.object().put("id", run.id()).put("jobId", run.job()).put("status", run.status());
        put(json, "createdAt", run.createdAt());
        put(json, "completedAt", end == null ? null : end.at());
        json.set("tasks", Json.array(run.attempts(), this::task));
        Run.Nominal nominal = run.nominal();
        if (nominal != null) {
            json.put("scheduleId", nominal.schedule());
            put(json, "nominalAt", nominal.time());
        }
        String over = end != null ? end.reason() : run.stopping();
        Optional<WaitReason> waits = over == null ? jobs.waitsFor(run) : Optional.empty();
        waits.ifPresent(why -> json.set("waitReasons", QueueJson.reasons(List.of(why))));
        String reason = over != null ? over : waits.map(WaitReason::message).orElse("");
        return withDetails(json, run, reason);
    }

    private static ObjectNode withDetails(ObjectNode json, Run run, String reason) {
        json.put(
                "state",
                switch (run.status()) {
                    case "INITIAL", "STARTING" -> "waiting";
                    case "ACTIVE" -> "running";
                    default -> run.status().toLowerCase(Locale.ROOT);
                });
        run.interval().ifPresent(interval -> {
            put(json, "intervalStart", interval.start());
            put(json, "intervalEnd", interval.end());
        });
        String all = Stream.of(reason, run.preemptions())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
        return all.isEmpty() ? json : json.put("reason", all);
    }

    private ObjectNode task(Attempt task) {
        ObjectNode json = Json.object().put("id", task.taskId().value());
        put(json, "startedAt", task.startedAt() == null ? task.launchedAt() : task.startedAt());
        put(json, "completedAt", task.completedAt());
        json.put("status", task.state().name());
        json.put("agentId", task.agentId().value()).put("host", task.host());
        if (task.preempted()) {
            json.put("preempted", true);
        }
        jobs.sandbox(task.taskId()).ifPresent(path -> json.put("sandbox", path));
        return task.message().isEmpty() ? json : json.put("message", task.message());
    }

    private static void put(ObjectNode json, String name, @Nullable Instant time) {
        json.put(name, time == null ? null : TIME.format(time));
    }
}
