package io.slipway.cli.release;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Release;
import io.slipway.deploy.watch.JobProgress;
import io.slipway.deploy.watch.ReleaseProgress;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows a release. */
@Command(
        name = "show",
        description = "Shows a release: its state, its apps and what went wrong.",
        footer = {"%nExamples:", "  slipway release show 97c1", "  slipway release show 97c1 --json"})
final class ReleaseShow extends ApiCommand {
    private static final int APPS_COUNTED = 20;

    @Parameters(paramLabel = "RELEASE", description = Releases.PARAMETER)
    private String id = "";

    ReleaseShow(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Release release = Releases.get(client(), id);
        if (json()) {
            terminal().json(release.json());
            return;
        }
        terminal()
                .line("Release " + release.id() + ", " + release.state() + " for "
                        + Format.since(release.since(), now()));
        for (Release.AppStatus app : release.appStatus()) {
            String before = app.versionBefore().orElse("");
            terminal().line("  " + app.id() + "  " + (before.isEmpty() ? "new" : before) + " -> " + app.version());
        }
        for (Release.JobStatus job : release.jobs()) {
            terminal().line("  job          " + EscapedText.line(JobProgress.describe(job)));
            if (JobProgress.hasRun(job)) {
                terminal().line("  output       slipway job log " + job.id() + " " + job.run());
            }
        }
        release.stage().ifPresent(stage -> show(release, stage));
        release.problem().ifPresent(problem -> terminal().line("  problem      " + problem.message()));
        release.rollbackProblem().ifPresent(problem -> terminal().line("  rollback     " + problem.message()));
    }

    private void show(Release release, Release.Stage stage) {
        terminal().line("  strategy     " + release.strategy());
        if (release.state().equals(Release.DEPLOYING) && !release.awaitsJobs()) {
            terminal()
                    .line("  stage        " + ReleaseProgress.stage(release, stage) + ", for "
                            + Format.since(stage.since(), now()));
            release.apps().stream()
                    .limit(APPS_COUNTED)
                    .flatMap(app -> client().overview().service(app).stream())
                    .filter(app -> !app.progress().isEmpty())
                    .forEach(app -> terminal().line("  instances    " + app.id() + ": " + app.progress()));
            terminal().line("  requests     " + ReleaseProgress.bar(stage));
            if (!stage.note().isEmpty()) {
                terminal().line("  waits        " + EscapedText.line(stage.note()));
            }
        }
        stage.results()
                .forEach(
                        result -> terminal().line("  check        " + EscapedText.line(ReleaseProgress.check(result))));
        if (release.isHeld()) {
            terminal().line("  next         " + ReleaseProgress.choices(release));
        }
    }
}
