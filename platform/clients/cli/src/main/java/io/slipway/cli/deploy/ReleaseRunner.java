package io.slipway.cli.deploy;

import io.slipway.cli.app.AppReport;
import io.slipway.cli.app.Apps;
import io.slipway.cli.app.LastOutput;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.connection.UiLinks;
import io.slipway.cli.definition.Kind;
import io.slipway.cli.release.ReleaseProgress;
import io.slipway.cli.terminal.Format;
import io.slipway.client.App;
import io.slipway.client.Capacity;
import io.slipway.client.ClientException;
import io.slipway.client.Deployment;
import io.slipway.client.Master;
import io.slipway.client.Release;
import io.slipway.client.ReleasePolicy;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.compose.group.Translation;
import io.slipway.runtime.text.EscapedText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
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
        this.desired = withBuildInfo(request.desired.keepingInstances(before));
    }

    /** With steps, or from a Compose file, apps that would change only by the labels of the build keep theirs. */
    private Specification withBuildInfo(Specification given) {
        Map<String, String> labels = request.buildInfo.labels();
        boolean rolling = request.policy.strategy().equals("rolling");
        boolean composed = given.apps().stream()
                .noneMatch(app -> app.at("labels", Translation.SERVICE_LABEL).isMissing());
        if (!composed && (given.apps().size() == 1 || rolling)) {
            return given.withLabels(labels);
        }
        Function<String, Map<String, String>> present = id -> Optional.ofNullable(before.get(id))
                .map(app -> BuildInfo.of(app.labels()).labels())
                .orElse(labels);
        Set<String> restarted = outageRetry
                .retry(() -> plan(given.withLabels(present).apps()))
                .stream()
                .flatMap(List::stream)
                .filter(action -> action.action().startsWith("Restart"))
                .map(action -> action.app())
                .collect(Collectors.toSet());
        if (composed && !rolling) {
            given.apps().stream()
                    .filter(app -> restarted.contains(app.get("id").text("")))
                    .forEach(ReleaseRunner::requireOverlap);
        }
        if (!composed
                && restarted.isEmpty()
                && given.ids().stream().map(present).noneMatch(labels::equals)) {
            // Only the labels tell this build from the last, as with a tag that moves.
            return given.withLabels(
                    id -> hasVolumes(Objects.requireNonNull(before.get(id))) ? present.apply(id) : labels);
        }
        return given.withLabels(id -> restarted.contains(id) ? labels : present.apply(id));
    }

    private List<List<Deployment.Action>> plan(List<Json> definitions) {
        return definitions.stream().map(App::new).anyMatch(App::isPod)
                ? client.releases().plan(definitions)
                : client.apps().plan(definitions);
    }

    private static void requireOverlap(Json service) {
        if (service.at("upgradeStrategy", "minimumHealthCapacity").decimal(1) == 0) {
            throw CommandException.usage(service.get("id").text("")
                    + " has to stop before its new version starts, as it writes to a mounted folder"
                    + " or holds a port of its host. Use --strategy rolling, or mount the folder with :ro."
                    + " If two versions may write at once, give it 'deploy: {update_config: {order: start-first}}'.");
        }
    }

    private static boolean hasVolumes(App app) {
        return (app.isPod() ? app.json() : app.json().get("container"))
                .get("volumes").items().stream()
                        .anyMatch(volume -> volume.get("persistent").isObject());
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
        client.releases().checkJobs(desired.apps(), request.policy, outageRetry::hasTimeLeft);
        List<String> steps = plan(desired.apps()).stream()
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
                            .with("differences", Json.texts(differences()))
                            .with("files", Json.texts(fileDifferences()))
                            .with("steps", Json.texts(steps))
                            .with(
                                    "placement",
                                    forecast.map(Capacity.Forecast::json).orElse(Json.NULL))
                            .with("warnings", Json.texts(warnings())));
            return;
        }
        differences().forEach(line -> context.terminal().line(EscapedText.line(line)));
        fileDifferences().forEach(context.terminal()::line);
        warnings().forEach(context.terminal()::line);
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
        differences().forEach(log::detail);
        warnings().forEach(log::detail);
        ClusterRelease release = new ClusterRelease(client);
        ShutdownAction interruption = new ShutdownAction(() -> log.line(interrupted(release)));
        try {
            if (request.force
                    && (!request.policy.jobs().isEmpty()
                            || before.values().stream()
                                    .anyMatch(app -> !app.deployments().isEmpty()))) {
                abortOthers();
            }
            Release started = release.start(desired, request.policy, request.force, outageRetry::hasTimeLeft);
            log.line("started deployment " + started.deployments().get(0));
            log.line("in a browser: " + UiLinks.release(url, started.id()));
            Release now = watch.await(started, request.policy.timeout(), request.untilHold);
            if (!interruption.isTriggered()) { // otherwise the interrupt has changed the apps and reports the result
                end(release, now);
            }
        } finally {
            interruption.close();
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
    private List<String> warnings() {
        return desired.apps().stream()
                .flatMap(app -> Stream.concat(
                                DefinitionWarnings.on(app, request.policy.minRunning()).stream(),
                                OutdatedSecrets.warnings(client, present(app), app).stream())
                        .map(text -> "warning: " + app.get("id").text("") + ": " + text))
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

    private void end(ClusterRelease release, Release now) {
        if (now.state().equals(Release.LIVE)) {
            log.line("live: " + watch.summary());
            AppReport report = new AppReport(client, context.clock().now());
            watch.last().apps().stream()
                    .filter(app -> app.json().get("coverage").isObject())
                    .flatMap(app -> outageRetry.retry(() -> report.passedOver(app.id(), app.behind())).stream())
                    .forEach(line -> log.detail("warning: " + line));
            reportLive();
            return;
        }
        if (request.untilHold && now.isHeld()) {
            if (request.json) {
                context.terminal().json(result("held").with("release", now.id()));
            }
            throw ReleaseProgress.held(now);
        }
        boolean late = now.problem().map(Release.Problem::isLate).orElse(true);
        String reason =
                reason(now.problem(), now.stage().isPresent() || !now.jobs().isEmpty());
        log.line("failed: " + reason);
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
                    .json(result(outcome(failure.exitCode()))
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
        log.detail("task " + failedTask.task() + " on " + failedTask.host() + ": " + failedTask.reason());
        for (LastOutput output : failedTask.outputs()) {
            log.detail("the last lines of its " + output.file() + ":");
            output.lines().forEach(line -> log.detail("| " + line));
        }
    }

    /** One line for each app with its changes. */
    private List<String> differences() {
        List<String> lines = new ArrayList<>();
        for (Json app : desired.apps()) {
            String id = app.get("id").text("");
            App present = before.get(id);
            if (present == null) {
                lines.add(id + " is new");
            } else {
                Map<String, Json> effective = new LinkedHashMap<>(app.fields());
                effective.keySet().retainAll(Kind.of(app).shape().fields().keySet());
                List<String> changes = DefinitionDiff.to(present.json(), Json.object(effective));
                lines.add(id + ": " + (changes.isEmpty() ? "no changes" : String.join("; ", changes)));
            }
        }
        request.policy.jobs().forEach(job -> lines.add(JobSpecification.describe(job)));
        return lines;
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

    private void reportLive() {
        if (request.json) {
            context.terminal().json(result("live"));
            return;
        }
        Duration took = log.elapsed();
        for (App app : watch.last().apps()) {
            App old = before.get(app.id());
            boolean same = old != null && old.version().equals(app.version());
            if (same && watch.last().apps().size() > 1) {
                context.terminal().line(app.id() + " is unchanged.");
                continue;
            }
            context.terminal().line("Released " + app.id() + " in " + Format.duration(took) + ".");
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

    private Json result(String outcome) {
        List<Json> apps = new ArrayList<>();
        for (App app : watch.last().apps()) {
            App old = before.get(app.id());
            apps.add(Json.object()
                    .with("id", app.id())
                    .with("version", app.version())
                    .with("url", address(app))
                    .with("before", old == null ? Json.NULL : Json.of(old.version())));
        }
        return Json.object()
                .with("outcome", outcome)
                .with("seconds", log.elapsed().toSeconds())
                .with("apps", Json.array(apps));
    }
}
