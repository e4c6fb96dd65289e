package io.slipway.jobs.state;

import com.fasterxml.jackson.annotation.JsonInclude;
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
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonForms;
import io.slipway.json.StoredCodec;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import io.slipway.runtime.collections.PersistentMap;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The records and snapshots in the log. A record is a JSON object with its type and version. What is stored was checked
 * when it was created, and is read without the rules for requests: they may become stricter.
 */
final class JobsCodec {
    private static final JsonCodec JSON = new JsonCodec(
            JsonForms.EPOCH_MILLIS,
            JsonForms.text(FrameworkId.class, FrameworkId::new),
            JsonForms.text(AgentId.class, AgentId::new),
            JsonForms.text(TaskId.class, TaskId::new),
            JsonForms.tree(Job.class, JobJson::write, JobsCodec::job),
            JsonForms.tree(Schedule.class, JobJson::write, JobsCodec::schedule));
    private static final StoredCodec CODEC = new StoredCodec(JSON, "jobs", "v")
            .with("run-put", JobsRecord.RunPut.class)
            .with("job-put", JobsRecord.JobPut.class)
            .with("job-removed", JobsRecord.JobRemoved.class)
            .with("schedule-put", JobsRecord.SchedulePut.class)
            .with("schedule-removed", JobsRecord.ScheduleRemoved.class)
            .with("history-cut", JobsRecord.HistoryCut.class)
            .with("framework", JobsRecord.FrameworkIdChanged.class)
            .with("", Head.class);

    /** The first element of a snapshot; each further one is a {@link StoredJob}. */
    private record Head(@JsonInclude @Nullable FrameworkId frameworkId) {}

    private JobsCodec() {}

    static byte[] encode(JobsRecord record) {
        return CODEC.encode(record);
    }

    static JobsRecord decode(byte[] bytes) {
        return CODEC.decode(bytes, JobsRecord.class);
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
                new RunTemplate((ObjectNode) json.path("run")),
                Schedule.Overlap.valueOf(json.path("concurrencyPolicy").asText("ALLOW")));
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
            out.writeTree(CODEC.tree(new Head(state.frameworkId())));
            for (JobEntry entry : state.jobs().values()) {
                out.writeTree(JSON.tree(StoredJob.of(entry)));
            }
            out.writeEndArray();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
        return bytes.toByteArray();
    }

    /** @param bytes empty for the empty state */
    static JobsState restore(byte[] bytes) {
        if (bytes.length == 0) {
            return JobsState.EMPTY;
        }
        try (JsonParser in = Json.parser(bytes)) {
            in.nextToken();
            in.nextToken();
            Head head = CODEC.decode(in.<JsonNode>readValueAsTree(), Head.class);
            Map<String, JobEntry> jobs = new LinkedHashMap<>();
            while (in.nextToken() != JsonToken.END_ARRAY) {
                JobEntry entry = JSON.read(in.<JsonNode>readValueAsTree(), StoredJob.class)
                        .entry();
                jobs.put(entry.job().id(), entry);
            }
            return new JobsState(head.frameworkId(), PersistentMap.copyOf(jobs));
        } catch (IOException e) {
            throw new UncheckedIOException("the snapshot of jobs cannot be read", e);
        }
    }
}
