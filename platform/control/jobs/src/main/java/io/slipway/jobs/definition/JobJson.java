package io.slipway.jobs.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.jobs.schedule.CronExpression;
import io.slipway.jobs.schedule.CronExpression.DayFields;
import io.slipway.jobs.schedule.Schedule;
import io.slipway.jobs.schedule.ScheduleException;
import io.slipway.jobs.schedule.Zones;
import io.slipway.json.Json;
import io.slipway.marathonapi.LabelWarnings;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.marathonapi.ValidationFailure.Violation;
import io.slipway.marathonapi.catalogue.Catalogue;
import io.slipway.runtime.codes.Warning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads and writes jobs and schedules. The same form is used by the API and in the log. */
public final class JobJson {
    private JobJson() {}

    /**
     * A job in a request.
     *
     * @param schedules the schedules in the same object
     * @param remarks what is accepted, but probably a mistake
     */
    public record Read(Job job, List<Schedule> schedules, List<String> remarks) {
        /** Copies the lists. */
        public Read {
            schedules = List.copyOf(schedules);
            remarks = List.copyOf(remarks);
        }
    }

    /** A schedule in a request. */
    public record ReadSchedule(Schedule schedule, List<String> remarks) {
        /** Copies the list. */
        public ReadSchedule {
            remarks = List.copyOf(remarks);
        }
    }

    /**
     * Reads a job with its schedules.
     *
     * @param id the id in the path of the request, which the body may leave out; null for none
     * @throws ValidationFailure with all problems
     */
    public static Read job(JsonNode json, @Nullable String id) {
        return job(json, id, Set.of());
    }

    /** @param endWithYear the cron expressions of which it is known that a sixth field is the year */
    public static Read job(JsonNode json, @Nullable String id, Set<String> endWithYear) {
        Fields.Findings findings = new Fields.Findings();
        Fields fields = new Fields("Job", json, "", findings);
        String given = id(fields, id, "reports.daily");
        boolean named = !given.isEmpty() || json.path("id").isTextual();
        if (named && (!Job.ID.matcher(given).matches() || given.length() > Job.ID_LENGTH_MAX)) {
            fields.wrong(
                    "id",
                    "'" + given + "' is not valid; expected at most " + Job.ID_LENGTH_MAX
                            + " lower-case letters, digits and dashes, in parts separated by dots");
        }
        List<String> dependencies = new ArrayList<>();
        for (JsonNode dependency : fields.list("dependencies")) {
            Fields one = fields.inner("dependencies(" + dependencies.size() + ")", dependency);
            dependencies.add(one.required("id", "reports.load"));
            one.done();
        }
        JsonNode run = fields.get("run");
        if (run == null) {
            fields.wrong("run", "is missing; expected an object such as {\"cmd\": \"echo hello\", \"cpus\": 0.1}");
        }
        Job job = new Job(
                given,
                fields.text("description", ""),
                fields.texts("labels"),
                dependencies.stream().distinct().toList(),
                RunReader.read(run == null ? Json.object().put("cmd", "true") : run, findings),
                fields.choice("concurrencyPolicy", Schedule.Overlap.class));
        List<Schedule> schedules = schedules(fields, endWithYear);
        fields.done();
        check(findings.violations());
        findings.remarks().addAll(Warning.messages(LabelWarnings.of(JobApp.of(job))));
        return new Read(job, schedules, findings.remarks());
    }

    private static String id(Fields fields, @Nullable String inPath, String example) {
        if (inPath == null) {
            return fields.required("id", example);
        }
        String sent = fields.text("id", "");
        if (!sent.isEmpty() && !sent.equals(inPath)) {
            fields.wrong(
                    "id",
                    "'" + inPath + "' does not match definition's id ('" + sent
                            + "'); send the definition to its own id, or leave the id out");
        }
        return inPath;
    }

    private static void check(List<Violation> violations) {
        if (!violations.isEmpty()) {
            throw ValidationFailure.notValid(violations);
        }
    }

    private static List<Schedule> schedules(Fields fields, Set<String> endWithYear) {
        List<Schedule> schedules = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        int i = 0;
        for (JsonNode json : fields.list("schedules")) {
            Fields inner = fields.inner("schedules(" + i++ + ")", json);
            Schedule schedule = schedule(inner, null, endWithYear);
            if (schedule != null) {
                schedules.add(schedule);
                if (!ids.add(schedule.id())) {
                    inner.wrong("id", "'" + schedule.id() + "' is used twice");
                }
            }
        }
        return schedules;
    }

    /**
     * Reads a schedule.
     *
     * @param id the id in the path of the request, which the body may leave out; null for none
     * @throws ValidationFailure with all problems
     */
    public static ReadSchedule schedule(JsonNode json, @Nullable String id, Set<String> endWithYear) {
        Fields.Findings findings = new Fields.Findings();
        Schedule schedule = schedule(new Fields("Schedule", json, "", findings), id, endWithYear);
        check(findings.violations());
        if (schedule == null) {
            throw new IllegalStateException("a schedule without problems was not read");
        }
        return new ReadSchedule(schedule, findings.remarks());
    }

    private static @Nullable Schedule schedule(Fields fields, @Nullable String id, Set<String> endWithYear) {
        Schedule.Overlap overlap = fields.choice("concurrencyPolicy", Schedule.Overlap.class);
        Schedule.Missed missed = fields.choice("missed", Schedule.Missed.class);
        DayFields dayFields = fields.choice("dayFields", DayFields.EITHER);
        JsonNode chosen = fields.get("dayFields");
        int deadline = fields.whole("startingDeadlineSeconds", Integer.MIN_VALUE);
        int jitter = fields.whole("jitterSeconds", 0);
        boolean enabled = fields.flag("enabled");
        String given = id(fields, id, "nightly");
        String cron = fields.required("cron", "30 2 * * *");
        String usualZone = Catalogue.field("Schedule", "timezone").fallback();
        String zone = fields.text("timezone", fields.text("timeZone", usualZone)); // the second is sent by the dcos CLI
        fields.done();
        if (given.isEmpty() || cron.isEmpty()) {
            return null; // reported already
        }
        Optional<String> unclear = endWithYear.contains(cron) ? Optional.empty() : CronExpression.withSeconds(cron);
        if (unclear.isPresent()) {
            fields.wrong("cron", unclear.get());
            return null;
        }
        if ((chosen == null || "".equals(chosen.textValue())) && CronExpression.hasTwoMeanings(cron)) {
            fields.wrong(
                    "cron",
                    "'" + cron + "' has two readings. In Unix it runs on days that match either day field: set"
                            + " dayFields (--day-fields) to EITHER. In Metronome they must match both: set it to BOTH");
        }
        try {
            return new Schedule(
                    given,
                    cron,
                    dayFields,
                    Zones.parse(zone),
                    Duration.ofSeconds(deadline),
                    overlap,
                    missed,
                    Duration.ofSeconds(jitter),
                    enabled);
        } catch (ScheduleException e) {
            fields.wrong(e.field(), String.valueOf(e.getMessage()));
            return null;
        }
    }

    /** A job, without its schedules. */
    public static ObjectNode write(Job job) {
        ObjectNode json = Json.object().put("id", job.id()).put("description", job.description());
        ObjectNode labels = json.putObject("labels");
        job.labels().forEach(labels::put);
        json.set(
                "dependencies",
                Json.array(job.dependencies(), id -> Json.object().put("id", id)));
        json.set("run", job.run().json());
        if (job.overlap() != null) {
            json.put("concurrencyPolicy", job.overlap().name());
        }
        return json;
    }

    /** A schedule. */
    public static ObjectNode write(Schedule schedule) {
        return Json.object()
                .put("id", schedule.id())
                .put("cron", schedule.cron())
                .put("timezone", schedule.zone().getId())
                .put("startingDeadlineSeconds", schedule.startingDeadline().toSeconds())
                .put("concurrencyPolicy", schedule.overlap().name())
                .put("enabled", schedule.enabled())
                .put("missed", schedule.missed().name())
                .put("jitterSeconds", schedule.jitter().toSeconds())
                .put("dayFields", schedule.dayFields().name());
    }
}
