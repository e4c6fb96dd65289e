package io.slipway.jobs.state;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.jobs.definition.Job;
import io.slipway.jobs.definition.JobJson;
import io.slipway.jobs.definition.RunTemplate;
import io.slipway.jobs.schedule.CronExpression.DayFields;
import io.slipway.jobs.schedule.Schedule;
import io.slipway.json.Json;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.runtime.collections.PersistentMap;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The records and snapshots in the log. A record is a JSON object with its type and version. What is stored was checked
 * when it was created, and is read without the rules for requests: they may become stricter.
 */
final class JobsCodec {
    private static final int VERSION = 1;

    private JobsCodec() {}

    static byte[] encode(JobsRecord record) {
        ObjectNode json = Json.object();
        if (record instanceof JobsRecord.RunPut put) {
            json.put("type", "run-put").put("v", VERSION).set("run", RunJson.write(put.run()));
        } else if (record instanceof JobsRecord.JobPut put) {
            json.put("type", "job-put").put("v", VERSION).set("job", JobJson.write(put.job()));
        } else if (record instanceof JobsRecord.JobRemoved removed) {
            json.put("type", "job-removed").put("v", VERSION).put("job", removed.job());
        } else if (record instanceof JobsRecord.SchedulePut put) {
            json.put("type", "schedule-put").put("v", VERSION).put("job", put.job());
            json.set("schedule", JobJson.write(put.schedule()));
            RunJson.put(json, "lastNominal", put.lastNominal());
        } else if (record instanceof JobsRecord.ScheduleRemoved removed) {
            json.put("type", "schedule-removed")
                    .put("v", VERSION)
                    .put("job", removed.job())
                    .put("schedule", removed.schedule());
        } else {
            JobsRecord.FrameworkIdChanged changed = (JobsRecord.FrameworkIdChanged) record;
            json.put("type", "framework").put("v", VERSION).put("id", text(changed.id()));
        }
        return Json.bytes(json);
    }

    private static @Nullable String text(@Nullable FrameworkId id) {
        return id == null ? null : id.value();
    }

    private static @Nullable FrameworkId frameworkId(JsonNode json) {
        return json.isTextual() ? new FrameworkId(json.textValue()) : null;
    }

    static JobsRecord decode(byte[] bytes) {
        JsonNode json = Json.parse(bytes);
        String type = json.path("type").asText();
        int version = json.path("v").asInt();
        if (version != VERSION) {
            throw new IllegalStateException("a record of jobs has version " + version + ", which this version of"
                    + " Slipway does not know; a newer version wrote it");
        }
        String job = json.path("job").asText();
        return switch (type) {
            case "run-put" -> new JobsRecord.RunPut(RunJson.read(json.path("run")));
            case "job-put" -> new JobsRecord.JobPut(job(json.path("job")));
            case "job-removed" -> new JobsRecord.JobRemoved(job);
            case "schedule-put" ->
                new JobsRecord.SchedulePut(job, schedule(json.path("schedule")), RunJson.time(json, "lastNominal"));
            case "schedule-removed" ->
                new JobsRecord.ScheduleRemoved(job, json.path("schedule").asText());
            case "framework" -> new JobsRecord.FrameworkIdChanged(frameworkId(json.path("id")));
            default ->
                throw new IllegalStateException(
                        "a record of jobs has the unknown type '" + type + "'; a newer version of Slipway wrote it");
        };
    }

    private static Job job(JsonNode json) {
        Map<String, String> labels = new LinkedHashMap<>();
        json.path("labels")
                .properties()
                .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
        List<String> dependencies = new ArrayList<>();
        json.path("dependencies")
                .forEach(dependency -> dependencies.add(dependency.path("id").asText()));
        return new Job(
                json.path("id").asText(),
                json.path("description").asText(),
                labels,
                dependencies,
                new RunTemplate((ObjectNode) json.path("run")));
    }

    private static Schedule schedule(JsonNode json) {
        return new Schedule(
                json.path("id").asText(),
                json.path("cron").asText(),
                DayFields.valueOf(json.path("dayFields").asText()),
                ZoneId.of(json.path("timezone").asText()),
                Duration.ofSeconds(json.path("startingDeadlineSeconds").asLong()),
                Schedule.Overlap.valueOf(json.path("concurrencyPolicy").asText()),
                Schedule.Missed.valueOf(json.path("missed").asText()),
                Duration.ofSeconds(json.path("jitterSeconds").asLong()),
                json.path("enabled").asBoolean());
    }

    /** Writes job by job, because the history of many jobs is large. */
    static byte[] snapshot(JobsState state) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = Json.generator(bytes)) {
            out.writeStartArray();
            out.writeTree(Json.object().put("v", VERSION).put("frameworkId", text(state.frameworkId())));
            for (JobEntry entry : state.jobs().values()) {
                out.writeTree(write(entry));
            }
            out.writeEndArray();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
        return bytes.toByteArray();
    }

    private static ObjectNode write(JobEntry entry) {
        ObjectNode json = Json.object();
        json.set("job", JobJson.write(entry.job()));
        json.set("schedules", Json.array(entry.schedules().values(), timetable -> {
            ObjectNode one = Json.object().set("schedule", JobJson.write(timetable.schedule()));
            RunJson.put(one, "lastNominal", timetable.lastNominal());
            return one;
        }));
        json.set("runs", Json.array(entry.runs().values(), RunJson::write));
        json.set("history", RunJson.write(entry.history()));
        json.set("succeeded", Json.texts(entry.succeeded()));
        return json;
    }

    /** @param bytes empty for the empty state */
    static JobsState restore(byte[] bytes) {
        if (bytes.length == 0) {
            return JobsState.EMPTY;
        }
        try (JsonParser in = Json.parser(bytes)) {
            in.nextToken();
            in.nextToken();
            JsonNode head = in.readValueAsTree();
            if (head.path("v").asInt() != VERSION) {
                throw new IllegalStateException("the snapshot of jobs has version " + head.path("v")
                        + ", which this version of Slipway does not know; a newer version wrote it");
            }
            Map<String, JobEntry> jobs = new LinkedHashMap<>();
            while (in.nextToken() != JsonToken.END_ARRAY) {
                JobEntry entry = entry(in.readValueAsTree());
                jobs.put(entry.job().id(), entry);
            }
            return new JobsState(frameworkId(head.path("frameworkId")), PersistentMap.copyOf(jobs));
        } catch (IOException e) {
            throw new UncheckedIOException("the snapshot of jobs cannot be read", e);
        }
    }

    private static JobEntry entry(JsonNode json) {
        Job job = job(json.path("job"));
        PersistentMap<String, Timetable> schedules = PersistentMap.of();
        for (JsonNode one : json.path("schedules")) {
            Schedule schedule = schedule(one.path("schedule"));
            schedules =
                    schedules.with(schedule.id(), Timetable.of(job.id(), schedule, RunJson.time(one, "lastNominal")));
        }
        PersistentMap<String, Run> runs = PersistentMap.of();
        for (JsonNode one : json.path("runs")) {
            Run run = RunJson.read(one);
            runs = runs.with(run.id(), run);
        }
        Set<String> succeeded = new HashSet<>();
        json.path("succeeded").forEach(parent -> succeeded.add(parent.asText()));
        return new JobEntry(job, schedules, runs, RunJson.history(json.path("history")), succeeded);
    }
}
