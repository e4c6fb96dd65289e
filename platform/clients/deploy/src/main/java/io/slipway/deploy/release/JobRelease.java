package io.slipway.deploy.release;

import io.slipway.client.ClientException;
import io.slipway.client.Job;
import io.slipway.client.Jobs;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.Finding;
import io.slipway.definitions.comparison.Difference;
import io.slipway.definitions.file.ClusterCheck;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.file.SubmissionCheck;
import io.slipway.definitions.translation.TranslatedDefinition;
import io.slipway.deploy.Event;
import io.slipway.deploy.ReleasePreview;
import io.slipway.deploy.ReleaseResult;
import io.slipway.validation.DefinitionCheck;
import io.slipway.validation.MasterRules;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Creates or replaces the job of one file, or shows what that would change. Active runs continue. Used once. */
public final class JobRelease {
    private final Releaser releaser;
    private final Jobs jobs;
    private final Definition written;
    private final Definition file;
    private final String id;
    private final String path;

    JobRelease(Releaser releaser, Definition written, TranslatedDefinition translated) {
        this.releaser = releaser;
        this.jobs = releaser.client().jobs();
        this.written = written;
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
        check();
        Optional<Job> present = jobs.find(id);
        Json before = present.map(Job::json).orElse(Json.MISSING);
        if (!before.at("labels", "SLIPWAY_RELEASE_JOB").isMissing()) {
            throw DeployException.invalid("the job " + path + " is part of the releases of an app; choose another id.");
        }
        List<String> changes = present.isEmpty()
                ? List.of(path + " is new")
                : Difference.between(compared(before), compared(MasterRules.storedJob(keepingPauses(before)))).stream()
                        .map(one ->
                                path + ": " + one.shown(false).inWords(false).replaceFirst("^run\\.", ""))
                        .toList();
        if (releaser.terms().dryRun() || changes.isEmpty()) {
            jobs.check(id, keepingPauses(before));
        }
        if (releaser.terms().dryRun()) {
            List<String> lines = changes.isEmpty() ? List.of(path + ": no changes") : changes;
            return new ReleasePreview(
                    List.of(path), List.of(), lines, List.of(), List.of(), Optional.empty(), List.of());
        }
        Job job = present.isEmpty()
                ? jobs.create(file.json())
                : changes.isEmpty() ? present.get() : jobs.edit(id, read -> keepingPauses(read.json()));
        Optional<String> next = job.schedules().stream()
                .flatMap(schedule -> schedule.get("nextRunAt").text().stream())
                .min(Comparator.naturalOrder());
        ReleaseResult.DeployedJob deployed = new ReleaseResult.DeployedJob(path, changes, next);
        return new ReleaseResult("", Optional.empty(), Duration.ZERO, List.of(), "", List.of(), Optional.of(deployed));
    }

    /** Only a real change lets the masters look for secrets and dependencies, so a dry run does that itself. */
    private void check() {
        boolean dryRun = releaser.terms().dryRun();
        List<Finding> errors = Stream.concat(
                        new DefinitionCheck(written)
                                        .run(
                                                dryRun
                                                        ? Optional.of(new ClusterCheck(releaser.client()))
                                                        : Optional.empty())
                                        .stream(),
                        file.json().get("dependencies").items().stream()
                                .map(other -> other.get("id").text(""))
                                .filter(other -> dryRun && jobs.find(other).isEmpty())
                                .map(other -> Finding.at(
                                        file.places().apply("/dependencies"),
                                        Finding.Code.REFUSED,
                                        "/dependencies",
                                        "there is no job '" + other + "'; deploy it first")))
                .toList();
        if (!errors.isEmpty()) {
            throw SubmissionCheck.refusal(errors);
        }
        if (releaser.client().apps().find(path).isPresent()) {
            releaser.terms()
                    .warn(
                            List.of("the app " + path + " keeps running beside this job; 'slipway app remove " + path
                                    + "' removes it"),
                            releaser.warnings());
        }
    }

    /** A schedule that was disabled stays so unless the file has {@code enabled}, as a stopped app stays stopped. */
    private Json keepingPauses(Json present) {
        List<Json> paused = present.get("schedules").items().stream()
                .filter(schedule -> !schedule.get("enabled").flag(true))
                .map(schedule -> schedule.get("id"))
                .toList();
        return file.json()
                .with(
                        "schedules",
                        Json.array(file.json().get("schedules").items().stream()
                                .map(one -> paused.contains(one.get("id"))
                                                && one.get("enabled").flag().isEmpty()
                                        ? one.with("enabled", false)
                                        : one)
                                .toList()));
    }

    private static Json compared(Json job) {
        Json compared = Json.object().with("schedules", schedules(job));
        for (String field : List.of("description", "labels", "dependencies", "concurrencyPolicy", "run")) {
            compared = compared.with(field, job.get(field));
        }
        return compared;
    }
}
