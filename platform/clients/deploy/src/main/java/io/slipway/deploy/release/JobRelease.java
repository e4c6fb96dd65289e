package io.slipway.deploy.release;

import io.slipway.client.ClientException;
import io.slipway.client.Job;
import io.slipway.client.Jobs;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.comparison.Difference;
import io.slipway.definitions.file.ClusterCheck;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.file.SubmissionCheck;
import io.slipway.definitions.translation.TranslatedDefinition;
import io.slipway.deploy.Event;
import io.slipway.deploy.ReleasePreview;
import io.slipway.deploy.ReleaseResult;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Creates or replaces the job of one file, or shows what that would change. Active runs continue. The masters
 * check it: the class path of {@code slipway deploy} lacks their rules. Used once.
 */
public final class JobRelease {
    private final Releaser releaser;
    private final Jobs jobs;
    private final TranslatedDefinition translated;
    private final Definition file;
    private final String id;
    private final String path;

    JobRelease(Releaser releaser, Definition written, TranslatedDefinition translated) {
        this.releaser = releaser;
        this.jobs = releaser.client().jobs();
        this.translated = translated;
        this.file = written.as(translated);
        this.id = file.json().get("id").text("");
        this.path = "/" + id.replace('.', '/');
    }

    /** The schedules of a job as files describe them, in the order of their ids. */
    public static Json schedules(Json job) {
        return Json.array(job.get("schedules").items().stream()
                .map(schedule -> schedule.with("nextRunAt", Json.MISSING).with("nextRuns", Json.MISSING))
                .sorted(Comparator.comparing(schedule -> schedule.get("id").text("")))
                .toList());
    }

    Event.Result run() {
        if (id.isEmpty()) {
            throw DeployException.invalid("the job has no 'id'; expected a path such as /shop/report.");
        }
        try {
            Event.Result result = releaser.patiently(this::attempt);
            releaser.caller().report(result);
            return result;
        } catch (ClientException e) {
            if (e.status() == 400 || e.status() == 422) {
                throw DeployException.invalid("the cluster rejected the definition, and nothing was changed: "
                                + file.refusal(e, UnaryOperator.identity()))
                        .with(file.findings(e.details(), UnaryOperator.identity()));
            }
            throw e;
        }
    }

    /** It begins with what the cluster has, so it can be repeated after a lost response. */
    private Event.Result attempt() {
        Json before = jobs.find(id).map(Job::json).orElse(Json.MISSING);
        if (!before.at("labels", "SLIPWAY_RELEASE_JOB").isMissing()) {
            throw DeployException.invalid("the job " + path + " is part of the releases of an app; choose another id.");
        }
        if (releaser.client().apps().find(path).isPresent()) {
            String warning = "the app " + path + " keeps running; 'slipway app remove " + path + "' removes it";
            releaser.terms().warn(List.of(warning), releaser.warnings());
        }
        if (releaser.terms().dryRun()) {
            return preview(before);
        }
        Job job = before.isMissing() ? jobs.create(file.json()) : jobs.edit(id, read -> keepingPauses(read.json()));
        Optional<String> next = job.schedules().stream()
                .flatMap(schedule -> schedule.get("nextRunAt").text().stream())
                .min(Comparator.naturalOrder());
        ReleaseResult.DeployedJob deployed = new ReleaseResult.DeployedJob(path, changes(before, job.json()), next);
        return new ReleaseResult("", Optional.empty(), Duration.ZERO, List.of(), "", List.of(), Optional.of(deployed));
    }

    private ReleasePreview preview(Json before) {
        List<String> changes =
                changes(before, jobs.preview(id, keepingPauses(before)).json());
        requireSecretsAndDependencies();
        List<String> lines = changes.isEmpty() ? List.of(path + ": no changes") : changes;
        return new ReleasePreview(List.of(path), List.of(), lines, List.of(), List.of(), Optional.empty(), List.of());
    }

    /** The masters only look for them in a real change. */
    private void requireSecretsAndDependencies() {
        List<ClientException.Detail> missing = Stream.concat(
                        new ClusterCheck(releaser.client())
                                .faults(translated).stream()
                                        .map(fault -> new ClientException.Detail(
                                                fault.path().toString(), List.of(fault.text()))),
                        file.json().get("dependencies").items().stream()
                                .map(other -> other.get("id").text(""))
                                .filter(other -> jobs.find(other).isEmpty())
                                .map(other -> new ClientException.Detail(
                                        "/dependencies", List.of("there is no job '" + other + "'; deploy it first"))))
                .toList();
        if (!missing.isEmpty()) {
            throw SubmissionCheck.refusal(file.findings(missing, UnaryOperator.identity()));
        }
    }

    private List<String> changes(Json before, Json after) {
        return before.isMissing()
                ? List.of(path + " is new")
                : Difference.between(compared(before), compared(after)).stream()
                        .map(one ->
                                path + ": " + one.shown(false).inWords(false).replaceFirst("^run\\.", ""))
                        .toList();
    }

    /** A schedule that was disabled stays so unless the file has {@code enabled}, as a stopped app stays stopped. */
    private Json keepingPauses(Json before) {
        List<Json> schedules = file.json().get("schedules").items().stream()
                .map(one -> one.get("enabled").flag().isEmpty()
                        ? one.with("enabled", earlier(before, one).get("enabled"))
                        : one)
                .toList();
        return file.json().with("schedules", Json.array(schedules));
    }

    /** The schedule of the present job that has the same id; may be missing. */
    private static Json earlier(Json before, Json schedule) {
        return before.get("schedules").items().stream()
                .filter(one -> one.get("id").equals(schedule.get("id")))
                .findFirst()
                .orElse(Json.MISSING);
    }

    private static Json compared(Json job) {
        Json compared = Json.object().with("schedules", schedules(job));
        for (String field : List.of("description", "labels", "dependencies", "concurrencyPolicy", "run")) {
            compared = compared.with(field, job.get(field));
        }
        return compared;
    }
}
