package io.slipway.cli.deploy;

import io.slipway.cli.app.AppReport;
import io.slipway.cli.app.Apps;
import io.slipway.cli.app.LastOutput;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.connection.UiLinks;
import io.slipway.cli.edge.ServedRoutes;
import io.slipway.cli.release.ReleaseProgress;
import io.slipway.client.App;
import io.slipway.client.Capacity;
import io.slipway.client.ClientException;
import io.slipway.client.Deployment;
import io.slipway.client.Master;
import io.slipway.client.Release;
import io.slipway.client.ReleasePlan;
import io.slipway.client.ReleasePolicy;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs one release and reports its progress. Used once. */
final class ReleaseRunner {
    /** Exit codes, in addition to 0 for live and 2 for a usage error or invalid definition. */
    static final int FAILED = ReleaseProgress.FAILED;

    static final int TIMED_OUT = ReleaseProgress.TIMED_OUT;
    static final int ROLLED_BACK = ReleaseProgress.ROLLED_BACK;

    private final Context context;
    private final SlipwayClient client;
    private final String url;
    private final Request request;
    private final ProgressLog log;
    private final ReleaseWatcher watch;
    private final Map<String, App> before = new LinkedHashMap<>();
    private final Specification desired;
    private final OutageRetry outageRetry;

    /**
     * The request.
     *
     * @param desired the definitions to run
     * @param buildInfo where they come from
     * @param policy how to release them
     * @param force whether to cancel other deployments of the apps
     * @param untilHold whether to end when the release waits for a person
     * @param json whether to print the result as JSON
     */
    record Request(
            Specification desired,
            BuildInfo buildInfo,
            ReleasePolicy policy,
            boolean force,
            boolean untilHold,
            boolean json) {
        Request withJobs(List<Json> jobs) {
            return new Request(desired, buildInfo, policy.withJobs(jobs), force, untilHold, json);
        }
    }

    /**
     * Reads the current state of the apps.
     *
     * @param url the URL of the cluster, for links
     * @param outageRetry how long to retry while no master responds
     */
    ReleaseRunner(Context context, SlipwayClient client, String url, Request request, OutageRetry outageRetry) {
        this.context = context;
        this.client = client;
        this.request = request;
        this.outageRetry = outageRetry;
        this.log = new ProgressLog(context);
        this.watch = outageRetry.retry(() -> new ReleaseWatcher(context, client, log, request.desired.ids()));
        this.url = publicUrl(url.split(",", 2)[0].strip()).replaceAll("/+$", "");
        watch.last().apps().forEach(app -> before.put(app.id(), app));
        this.desired =
                new BuildLabels(client, request, before, outageRetry).added(request.desired.keepingInstances(before));
    }

    /** A build on an agent of the cluster uses the agent's local port; links need the URL of the leading master. */
    private String publicUrl(String configuredUrl) {
        String host = context.environment().getOrDefault("HOST", "");
        if (host.isEmpty() || !configuredUrl.contains("://" + host + ":")) {
            return configuredUrl;
        }
        try {
            return client.masters()
                    .leader()
                    .map(Master::url)
                    .filter(url -> !url.isEmpty())
                    .orElse(configuredUrl);
        } catch (ClientException e) {
            return configuredUrl;
        }
    }

    /** Shows what would change, without changing anything. */
    void dryRun() {
        ReleasePlan plan = client.releases().preview(desired.apps(), request.policy, outageRetry::hasTimeLeft);
        ReleaseDiff diff = new ReleaseDiff(plan, before);
        List<String> steps = new Deployment(plan.json())
                .steps().stream()
                        .map(step -> String.join(
                                ", ",
                                step.stream()
                                        .map(action -> action.action() + " " + action.app())
                                        .toList()))
                        .toList();
        Optional<Capacity.Forecast> forecast = forecast();
        if (request.json) {
            context.terminal()
                    .json(Json.object()
                            .with("apps", Json.texts(desired.ids()))
                            .with("differences", Json.texts(differences(diff)))
                            .with("files", Json.texts(fileDifferences()))
                            .with("steps", Json.texts(steps))
                            .with(
                                    "placement",
                                    forecast.map(Capacity.Forecast::json).orElse(Json.NULL))
                            .with("warnings", Json.texts(warnings(diff))));
            return;
        }
        differences(diff).forEach(line -> context.terminal().line(EscapedText.line(line)));
        fileDifferences().forEach(context.terminal()::line);
        warnings(diff).forEach(context.terminal()::line);
        for (int i = 0; i < steps.size(); i++) {
            context.terminal().line("step " + (i + 1) + ": " + steps.get(i));
        }
        forecast.ifPresent(known -> known.workloads().forEach(fit -> fit.lines().forEach(context.terminal()::line)));
        context.terminal().line("Nothing was changed: this was a dry run.");
    }

    /** Empty for a master of a release that makes no forecasts, which refuses the path as unknown. */
    private Optional<Capacity.Forecast> forecast() {
        try {
            return Optional.of(client.capacity()
                    .fit(Json.array(desired.apps()), !request.policy.strategy().equals("rolling")));
        } catch (ClientException e) {
            if (e.status() == 403 || e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Runs the release. @throws CommandException with the exit code for the result, unless it is live */
    void run() {
        log.line("releasing " + desired.id() + " to " + url);
        if (!request.buildInfo.describe().isEmpty()) {
            log.detail(request.buildInfo.describe());
        }

        ClusterRelease release = new ClusterRelease(client);
        ShutdownAction interruption = new ShutdownAction(() -> log.line(interrupted(release)));
        try {
            if (request.force
                    && (!request.policy.jobs().isEmpty()
                            || before.values().stream()
                                    .anyMatch(app -> !app.deployments().isEmpty()))) {
                abortOthers();
            }
            Release started = start(release);
            ReleaseDiff diff = new ReleaseDiff(new ReleasePlan(started.json()), before);
            differences(diff).forEach(log::detail);
            warnings(diff).forEach(log::detail);
            log.line("started deployment " + started.deployments().get(0));
            log.line("in a browser: " + UiLinks.release(url, started.id()));
            Release now = watch.await(started, request.policy.timeout(), request.untilHold);
            if (!interruption.isTriggered()) { // otherwise the interrupt has changed the apps and reports the result
                end(release, now, diff);
            }
        } finally {
            interruption.close();
        }
    }

    /** A refusal has no plan, so the log then shows what the definitions were meant to change. */
    private Release start(ClusterRelease release) {
        try {
            return release.start(desired, request.policy, request.force, outageRetry::hasTimeLeft);
        } catch (ClientException e) {
            differences(new ReleaseDiff(new ReleasePlan(Json.MISSING), before)).forEach(log::detail);
            throw e;
        }
    }

    /** The cluster does not replace a release that runs two versions: requests have to go back to the old one first. */
    private void abortOthers() {
        for (Release other : outageRetry.retry(() -> client.releases().list())) {
            if (other.state().equals(Release.DEPLOYING)
                    && (other.stage().isPresent() || other.awaitsJobs())
                    && other.apps().stream().anyMatch(desired.ids()::contains)) {
                log.line("aborting release " + other.id() + " first");
                Release now = client.releases().abort(other.id(), true);
                for (int states = 0; states < 2 && !now.hasEnded(); states++) {
                    now = watch.await(now, request.policy.timeout(), false);
                }
            }
        }
    }

    /** One line for each probable mistake in the definitions. */
    private List<String> warnings(ReleaseDiff diff) {
        Stream<String> ofApps = desired.apps().stream()
                .flatMap(app -> Stream.concat(
                                DefinitionWarnings.on(app, request.policy.minRunning()).stream(),
                                diff.keepsTasks(app) ? OutdatedSecrets.warnings(client, app).stream() : Stream.empty())
                        .map(text -> app.get("id").text("") + ": " + text));
        return Stream.concat(ofApps, diff.plan().warnings().stream().map(EscapedText::line))
                .map(text -> "warning: " + text)
                .toList();
    }

    private String interrupted(ClusterRelease release) {
        try {
            return "this command was interrupted: " + release.interrupt(request.policy.autoRollback());
        } catch (ClientException e) {
            return "this command was interrupted, and the cluster does not respond (" + e.getMessage()
                    + "): the release continues there";
        }
    }

    private void end(ClusterRelease release, Release now, ReleaseDiff diff) {
        if (now.state().equals(Release.LIVE)) {
            log.line("live: " + watch.summary());
            AppReport report = new AppReport(client, context.clock().now());
            watch.last().apps().stream()
                    .filter(app -> app.json().get("coverage").isObject())
                    .flatMap(app -> outageRetry.retry(() -> report.passedOver(app.id(), app.behind())).stream())
                    .forEach(line -> log.detail("warning: " + line));
            ServedRoutes routes = ServedRoutes.of(
                    client, watch.last().apps().stream().flatMap(app -> app.labels().keySet().stream()));
            desired.ids().forEach(id -> routes.faults(id).forEach(line -> log.detail("warning: " + line)));
            reportLive(now, diff);
            return;
        }
        if (request.untilHold && now.isHeld()) {
            if (request.json) {
                context.terminal().json(result(now, "held").with("release", now.id()));
            }
            throw ReleaseProgress.held(now);
        }
        boolean late = now.problem().map(Release.Problem::isLate).orElse(true);
        String reason =
                reason(now.problem(), now.stage().isPresent() || !now.jobs().isEmpty());
        log.line("failed: " + reason);
        now.problem()
                .map(Release.Problem::message)
                .filter(message -> !message.equals(reason))
                .ifPresent(message -> log.detail("the cluster reports: " + message));
        List<FailureReport.FailedTask> failedTasks =
                new FailureReport(client).failedTasks(watch.failures(), watch.previous());
        failedTasks.forEach(this::report);
        boolean rollsBack = now.deployments().size() > 1;
        CommandException failure = rollsBack
                ? rolledBack(now, reason)
                : new CommandException(
                        late ? TIMED_OUT : FAILED,
                        desired.id() + " was not released: " + reason + ".\n" + release.describe(now) + ".");
        if (request.json) {
            context.terminal()
                    .json(result(now, outcome(failure.exitCode()))
                            .with("why", reason)
                            .with(
                                    "culprits",
                                    Json.array(failedTasks.stream()
                                            .map(FailureReport.FailedTask::json)
                                            .toList())));
        }
        throw failure;
    }

    private CommandException rolledBack(Release rollingBack, String reason) {
        log.line("rolling back");
        Release now = rollingBack.hasEnded() ? rollingBack : watch.await(rollingBack, request.policy.timeout(), false);
        if (now.state().equals(Release.ROLLED_BACK)) {
            String state = before.isEmpty() ? "removed again, because there was no previous version" : "rolled back";
            log.line(state + (before.isEmpty() ? "" : ": " + watch.summary()));
            return new CommandException(
                    ROLLED_BACK, desired.id() + " was not released: " + reason + ".\nIt is " + state + ".");
        }
        return new CommandException(
                FAILED,
                desired.id() + " was not released: " + reason + ".\nThe rollback failed, too: "
                        + reason(now.rollbackProblem(), false) + ".\n'"
                        + desired.statusCommand(desired.ids().get(0))
                        + "' shows its state.");
    }

    /** Without a problem the cluster has not answered in time. */
    private String reason(Optional<Release.Problem> problem, boolean staged) {
        return problem.filter(one -> staged || !one.isLate())
                .map(Release.Problem::message)
                .orElseGet(() -> "it was not live after " + Format.duration(request.policy.timeout()) + ": "
                        + watch.summary(watch.previous()));
    }

    private void report(FailureReport.FailedTask failedTask) {
        String owner = desired.ids().stream()
                .filter(id -> failedTask.task().startsWith(id.substring(1).replace('/', '_') + "."))
                .reduce((one, other) -> one.length() > other.length() ? one : other)
                .map(id -> "of " + id)
                .orElse(failedTask.task());
        log.detail("task " + owner + " on " + failedTask.host() + ": " + failedTask.reason());
        for (LastOutput output : failedTask.outputs()) {
            log.detail("the last lines of its " + output.file() + ":");
            output.lines().forEach(line -> log.detail("| " + line));
        }
    }

    /** One line for each app with its changes. */
    private List<String> differences(ReleaseDiff diff) {
        return Stream.concat(
                        desired.apps().stream().map(diff::line),
                        request.policy.jobs().stream().map(JobSpecification::describe))
                .toList();
    }

    /** Only for dry runs, because many people can read a build log. */
    private List<String> fileDifferences() {
        return desired.apps().stream()
                .filter(app -> !present(app).isMissing())
                .flatMap(app ->
                        FileDiff.between(present(app), app).lines(app.get("id").text("")).stream())
                .toList();
    }

    private Json present(Json app) {
        App present = before.get(app.get("id").text(""));
        return present == null ? Json.MISSING : present.json();
    }

    private void reportLive(Release release, ReleaseDiff diff) {
        if (request.json) {
            context.terminal().json(result(release, "live"));
            return;
        }
        Duration took = log.elapsed();
        for (App app : watch.last().apps()) {
            App old = before.get(app.id());
            boolean same = diff.isUnchanged(app);
            List<String> urls = release.urls(app.id()).stream()
                    .map(one -> "  url        " + EscapedText.line(one))
                    .toList();
            if (same && watch.last().apps().size() > 1) {
                context.terminal().line(app.id() + " is unchanged.");
                urls.forEach(context.terminal()::line);
                continue;
            }
            context.terminal().line("Released " + app.id() + " in " + Format.duration(took) + ".");
            urls.forEach(context.terminal()::line);
            context.terminal().line("  version    " + address(app));
            if (old != null && !same) {
                context.terminal()
                        .line("  roll back  slipway " + Apps.noun(app) + " rollback " + app.id() + " --to "
                                + old.version());
            }
        }
    }

    private String address(App app) {
        return url + (app.isPod() ? "/v2/pods" + app.id() + "::" : "/v2/apps" + app.id() + "/") + "versions/"
                + app.version();
    }

    private static String outcome(int exitCode) {
        return exitCode == ROLLED_BACK ? "rolled-back" : exitCode == TIMED_OUT ? "timed-out" : "failed";
    }

    private Json result(Release release, String outcome) {
        List<Json> apps = new ArrayList<>();
        for (App app : watch.last().apps()) {
            App old = before.get(app.id());
            apps.add(Json.object()
                    .with("id", app.id())
                    .with("version", app.version())
                    .with("url", address(app))
                    .with("urls", Json.texts(release.urls(app.id())))
                    .with("before", old == null ? Json.NULL : Json.of(old.version())));
        }
        return Json.object()
                .with("outcome", outcome)
                .with("seconds", log.elapsed().toSeconds())
                .with("apps", Json.array(apps));
    }
}
