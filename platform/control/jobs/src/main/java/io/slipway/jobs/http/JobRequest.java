package io.slipway.jobs.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.ParsedBody;
import io.slipway.jobs.definition.Job;
import io.slipway.jobs.definition.JobApp;
import io.slipway.jobs.definition.JobJson;
import io.slipway.jobs.schedule.CronExpression;
import io.slipway.jobs.schedule.CronExpression.DayFields;
import io.slipway.jobs.schedule.Schedule;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.Timetable;
import io.slipway.marathonapi.Additions;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.Strictness;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.marathonapi.ValidationFailure.Violation;
import io.slipway.marathonapi.catalogue.Catalogue;
import io.slipway.runtime.codes.Warning;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the job or schedule in a request. Clients of Metronome drop the fields that they do not know, so their updates
 * keep these, and their cron expressions mean what they do in Metronome. For one request.
 */
final class JobRequest {
    private static final String DAY_FIELDS = "dayFields";

    private final JsonNode body;
    private final boolean aware;
    private final Strictness strictness;
    private final List<String> remarks = new ArrayList<>();
    private final Set<String> endWithYear = new HashSet<>();

    JobRequest(HttpRequest request) {
        this.body = ParsedBody.take(request, JsonNode.class, AppRequests::parse);
        this.aware = Additions.Client.of(request.headers()::first) == Additions.Client.AWARE;
        this.strictness = Strictness.of(request.headers()::first, Strictness.NOTHING);
    }

    private JobRequest(JobRequest other) {
        this.body = other.body.deepCopy();
        this.aware = other.aware;
        this.strictness = other.strictness;
    }

    /** The job if the request asks to be refused for an image that is new to it. The request stays unread. */
    Optional<Job> withNewImage(@Nullable JobEntry before) {
        if (!strictness.refusesHarm()) {
            return Optional.empty();
        }
        Job job = new JobRequest(this).job(before, true).job();
        List<String> had = before == null ? List.of() : JobApp.of(before.job()).images();
        return had.containsAll(JobApp.of(job).images()) ? Optional.empty() : Optional.of(job);
    }

    /** The warnings about what has been read. */
    List<String> remarks() {
        return List.copyOf(remarks);
    }

    /**
     * Reads a job.
     *
     * @param before the job that it replaces; null for a new one
     * @param withSchedules whether the path takes schedules; otherwise they are checked and ignored, as in Metronome
     */
    JobJson.Read job(@Nullable JobEntry before, boolean withSchedules) {
        boolean scheduled = !body.path("schedules").isEmpty();
        if (withSchedules) {
            for (JsonNode schedule : body.path("schedules")) {
                complete(
                        schedule,
                        before == null
                                ? null
                                : before.schedules().get(schedule.path("id").asText()));
            }
        } else if (scheduled) {
            body.path("schedules").forEach(schedule -> complete(schedule, null));
            remarks.add("schedules are ignored here; send the job to /v0/scheduled-jobs, or add them at"
                    + " /v1/jobs/<id>/schedules");
        }
        if (before != null && !aware) {
            keep(JobJson.write(before.job()), scheduled);
        }
        JobJson.Read read =
                JobJson.job(body, before == null ? null : before.job().id(), endWithYear);
        remarks.addAll(0, read.remarks());
        return read;
    }

    /**
     * Returns normally unless the request asks to be refused for the mistakes that it has. Those of a job that keeps
     * its definition do not hold up a change of its schedules.
     */
    void refuseMistakes(@Nullable Job before, JobJson.Read read, Predicate<String> hasSecret) {
        if (!strictness.refusesHarm()
                || (strictness == Strictness.HARMFUL && read.job().equals(before))) {
            return;
        }
        List<Violation> mistakes = new ArrayList<>();
        (strictness == Strictness.ALL ? remarks : read.remarks())
                .forEach(text -> mistakes.add(new Violation("/", text)));
        JobApp.of(read.job()).secrets().forEach((name, path) -> {
            if (!hasSecret.test(path)) {
                mistakes.add(new Violation(
                        "/run/secrets/" + name + "/source",
                        Warning.secretMissing(read.job().id(), path).message()));
            }
        });
        if (!mistakes.isEmpty()) {
            throw ValidationFailure.notValid(mistakes);
        }
    }

    private void keep(JsonNode stored, boolean scheduled) {
        JsonNode run = body.path("run");
        remarks.addAll(Additions.keep("Job", body, stored, "the job"));
        remarks.addAll(Additions.keep("Run", run, stored.path("run"), "the job"));
        remarks.addAll(Additions.keepInFiles(run.path("artifacts"), stored.at("/run/artifacts")));
        // Marathon has this field of a download, but Metronome does not.
        remarks.addAll(Additions.keepInFiles(run.path("artifacts"), stored.at("/run/artifacts"), "destPath"));
        // Late versions of Metronome have these three, but the dcos CLI does not.
        keepField(run.path("docker"), stored.at("/run/docker"), "parameters");
        if (!scheduled) {
            keepField(body, stored, "dependencies");
        }
        if (run.hasNonNull("docker") || run.hasNonNull("ucr")) {
            keepField(run, stored.path("run"), "networks");
        }
    }

    private void keepField(JsonNode sent, JsonNode stored, String field) {
        if (sent instanceof ObjectNode object
                && !sent.has(field)
                && (stored.path(field).isValueNode() || !stored.path(field).isEmpty())) {
            object.set(field, stored.get(field));
            remarks.add(Additions.warning(field, "the job"));
        }
    }

    /** @param before the schedule that it replaces; null for a new one */
    Schedule schedule(@Nullable Timetable before) {
        complete(body, before);
        JobJson.ReadSchedule read =
                JobJson.schedule(body, before == null ? null : before.schedule().id(), endWithYear);
        remarks.addAll(0, read.remarks());
        return read.schedule();
    }

    private void complete(JsonNode sent, @Nullable Timetable before) {
        if (!(sent instanceof ObjectNode schedule)) {
            return; // the reader reports it
        }
        if (before != null && !aware) {
            JobJson.write(before.schedule())
                    .retain(Catalogue.names("Schedule", field -> field.isAdded() && !field.isChosen()))
                    .forEachEntry(schedule::putIfAbsent);
        }
        String cron = schedule.path("cron").asText();
        boolean stored = before != null && before.schedule().cron().equals(cron);
        if (stored || !aware) {
            endWithYear.add(cron);
            CronExpression.withSeconds(cron)
                    .filter(any -> !stored)
                    .ifPresent(readings -> remarks.add("the last field is taken as the year, but " + readings));
        }
        if (schedule.hasNonNull(DAY_FIELDS)
                && !"".equals(schedule.get(DAY_FIELDS).textValue())) {
            return;
        }
        boolean matters = CronExpression.hasTwoMeanings(cron);
        DayFields meaning = aware ? DayFields.EITHER : DayFields.BOTH;
        // A stored value that never had an effect does not decide what a new expression means.
        if (before != null
                && (!matters || CronExpression.hasTwoMeanings(before.schedule().cron()))) {
            meaning = before.schedule().dayFields();
        } else if (aware && matters) {
            return; // the reader asks for it
        }
        schedule.put(DAY_FIELDS, meaning.name());
        if (matters) {
            remarks.add("'" + cron + "' runs on days that match "
                    + (meaning == DayFields.BOTH
                            ? "both day fields, as in Metronome; dayFields EITHER changes that"
                            : "either day field, as in Unix; dayFields BOTH changes that"));
        }
    }
}
