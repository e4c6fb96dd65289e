package io.slipway.deploy;

import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.watch.LastOutput;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How a release has ended. Unless it is live, it is only reported as an event, and an exception follows.
 *
 * @param release its id; empty for a job
 * @param failure empty if it is live
 * @param why the reason of a failure
 * @param culprits the tasks that have failed or are not healthy
 * @param job what was deployed instead of apps
 */
public record ReleaseResult(
        String release,
        Optional<DeployException.Code> failure,
        Duration took,
        List<Workload> apps,
        String why,
        List<FailedTask> culprits,
        Optional<DeployedJob> job)
        implements Event.Result {
    /** For apps and pods. */
    public ReleaseResult(
            String release,
            Optional<DeployException.Code> failure,
            Duration took,
            List<Workload> apps,
            String why,
            List<FailedTask> culprits) {
        this(release, failure, took, apps, why, culprits, Optional.empty());
    }

    /**
     * A job.
     *
     * @param differences a line for each change, without values that may be passwords
     * @param nextRunAt empty without a schedule that is enabled
     */
    public record DeployedJob(String id, List<String> differences, Optional<String> nextRunAt) {
        private List<String> lines() {
            List<String> lines =
                    new ArrayList<>(differences.stream().map(EscapedText::line).toList());
            lines.add(differences.isEmpty() ? "The job " + id + " is unchanged." : "Deployed the job " + id + ".");
            lines.add("  next run   " + nextRunAt.orElse("not scheduled"));
            lines.add("  run now    slipway job run " + id);
            return lines;
        }

        private Json json() {
            return Json.object()
                    .with("id", id)
                    .with("differences", Json.texts(differences))
                    .with("nextRunAt", nextRunAt.map(Json::of).orElse(Json.NULL));
        }
    }

    /**
     * An app or a pod.
     *
     * @param address of its version in the API
     * @param urls at which edge serves it
     * @param before its earlier version; empty if it is new
     */
    public record Workload(
            String id,
            boolean isPod,
            String version,
            String address,
            List<String> urls,
            Optional<String> before,
            boolean changed) {}

    /** A task with its last output. */
    public record FailedTask(String task, String reason, String host, List<LastOutput> outputs) {
        private Json json() {
            return written(
                            outputs.isEmpty() ? new LastOutput("stderr", List.of()) : outputs.get(0),
                            Json.object().with("task", task).with("why", reason).with("host", host))
                    .with(
                            "outputs",
                            Json.array(outputs.stream()
                                    .map(one -> written(one, Json.object()))
                                    .toList()));
        }

        private static Json written(LastOutput output, Json into) {
            return into.with("file", output.file()).with("lines", Json.texts(output.lines()));
        }
    }

    @Override
    public String text() {
        List<String> lines = new ArrayList<>(job.map(DeployedJob::lines).orElse(List.of()));
        for (Workload app : failure.isEmpty() ? apps : List.<Workload>of()) {
            boolean brief = !app.changed && apps.size() > 1;
            lines.add(brief ? app.id + " is unchanged." : "Released " + app.id + " in " + Format.duration(took) + ".");
            app.urls.forEach(url -> lines.add("  url        " + EscapedText.line(url)));
            if (!brief) {
                lines.add("  version    " + app.address);
            }
            app.before
                    .filter(any -> app.changed)
                    .ifPresent(version -> lines.add("  roll back  slipway " + (app.isPod ? "pod" : "app") + " rollback "
                            + app.id + " --to " + version));
        }
        return String.join("\n", lines);
    }

    @Override
    public Json json() {
        Json json = Json.object()
                .with("outcome", failure.map(DeployException.Code::text).orElse("live"))
                .with("seconds", took.toSeconds())
                .with("job", job.map(DeployedJob::json).orElse(Json.MISSING))
                .with(
                        "apps",
                        Json.array(apps.stream()
                                .map(app -> Json.object()
                                        .with("id", app.id)
                                        .with("version", app.version)
                                        .with("url", app.address)
                                        .with("urls", Json.texts(app.urls))
                                        .with("before", app.before.map(Json::of).orElse(Json.NULL)))
                                .toList()));
        return failure.map(code -> code == DeployException.Code.HELD
                        ? json.with("release", release)
                        : json.with("why", why)
                                .with(
                                        "culprits",
                                        Json.array(culprits.stream()
                                                .map(FailedTask::json)
                                                .toList())))
                .orElse(json);
    }
}
