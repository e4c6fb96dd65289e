package io.slipway.deploy.release;

import io.slipway.client.App;
import io.slipway.client.Capacity;
import io.slipway.client.ClientException;
import io.slipway.client.Deployment;
import io.slipway.client.Master;
import io.slipway.client.Refusal;
import io.slipway.client.Release;
import io.slipway.client.ReleasePlan;
import io.slipway.client.ReleasePolicy;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.compose.group.Translation;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.comparison.BuildInfo;
import io.slipway.definitions.comparison.FileDiff;
import io.slipway.definitions.file.JobSpecification;
import io.slipway.definitions.file.Specification;
import io.slipway.deploy.Caller;
import io.slipway.deploy.Event;
import io.slipway.deploy.ReleasePreview;
import io.slipway.deploy.ReleaseResult;
import io.slipway.deploy.watch.ClusterWarnings;
import io.slipway.deploy.watch.LastOutput;
import io.slipway.deploy.watch.Obstacles;
import io.slipway.deploy.watch.OutageRetry;
import io.slipway.deploy.watch.ReleaseProgress;
import io.slipway.deploy.watch.ServedRoutes;
import io.slipway.deploy.watch.ShutdownAction;
import io.slipway.deploy.watch.UiLinks;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs one release and reports its progress. Used once. */
final class ReleaseRunner {

    private final Caller caller;
    private final SlipwayClient client;
    private final ClusterWarnings clusterWarnings;
    private final Consumer<Release> onStart;
    private final String url;
    private final Request request;
    private final ReleasePolicy sent;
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
     */
    record Request(
            Specification desired, BuildInfo buildInfo, ReleasePolicy policy, boolean force, boolean untilHold) {}

    /** Reads the current state of the apps. */
    ReleaseRunner(Releaser releaser, Request request) {
        this.caller = releaser.caller();
        this.client = releaser.client();
        this.clusterWarnings = releaser.warnings();
        this.onStart = releaser.terms().onStart();
        this.request = request;
        this.outageRetry = releaser.outageRetry();
        this.log = new ProgressLog(caller);
        this.watch = outageRetry.retry(() -> new ReleaseWatcher(caller, client, log, request.desired.ids()));
        this.url = publicUrl(releaser.url().split(",", 2)[0].strip()).replaceAll("/+$", "");
        watch.last().apps().forEach(app -> before.put(app.id(), app));
        this.sent = before.isEmpty() ? releaser.terms().forNewApps(request.policy) : request.policy;
        Specification counted = request.desired.keepingInstances(before);
        if (!request.policy.strategy().equals("rolling")) {
            clusterWarnings
                    .muted(() -> outageRetry.retry(() -> restartedServices(counted)))
                    .forEach(ReleaseRunner::requireOverlap);
        }
        this.desired = counted.withLabels(request.buildInfo.labels());
        releaser.terms()
                .warn(ReleaseTerms.warningsOf(desired.apps()).toList(), text -> {}); // they are shown with the changes
    }

    /** The services of a Compose project that get new tasks because their definitions have changed. */
    private List<Json> restartedServices(Specification given) {
        if (given.apps().stream()
                .anyMatch(app -> app.at("labels", Translation.SERVICE_LABEL).isMissing())) {
            return List.of();
        }
        List<Json> relabelled = given.withLabels(id -> Optional.ofNullable(before.get(id))
                        .map(app -> BuildInfo.of(app.labels()).labels())
                        .orElse(Map.of()))
                .apps();
        List<String> restarted = client.refusing(Refusal.NOTHING).apps().plan(relabelled).stream()
                .flatMap(List::stream)
                .filter(action -> action.action().startsWith("Restart"))
                .map(action -> action.app())
                .toList();
        return given.apps().stream()
                .filter(app -> restarted.contains(app.get("id").text("")))
                .toList();
    }

    private static void requireOverlap(Json service) {
        if (service.at("upgradeStrategy", "minimumHealthCapacity").decimal(1) == 0) {
            throw DeployException.invalid(service.get("id").text("")
                    + " has to stop before its new version starts, as it writes to a mounted folder"
                    + " or holds a port of its host. Use --strategy rolling, or mount the folder with :ro."
                    + " If two versions may write at once, give it 'deploy: {update_config: {order: start-first}}'.");
        }
    }

    /** A build on an agent of the cluster uses the agent's local port; links need the URL of the leading master. */
    private String publicUrl(String configuredUrl) {
        String host = caller.environment().getOrDefault("HOST", "");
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
    ReleasePreview dryRun() {
        ReleasePlan plan = clusterWarnings.sifted(() ->
                client.releases().preview(desired.apps(), request.policy, request.force, outageRetry::hasTimeLeft));
        ReleaseDiff diff = new ReleaseDiff(plan, before);
        List<String> steps = new Deployment(plan.json())
                .steps().stream()
                        .map(step -> String.join(
                                ", ",
                                step.stream()
                                        .map(action -> action.action() + " " + action.app())
                                        .toList()))
                        .toList();
        Optional<Capacity.Forecast> forecast = Optional.of(client.capacity()
                .fit(Json.array(desired.apps()), !request.policy.strategy().equals("rolling")));
        return reported(new ReleasePreview(
                desired.ids(), plan.changes(), differences(diff), fileDifferences(), steps, forecast, warnings(diff)));
    }

    private <T extends Event> T reported(T result) {
        caller.report(result);
        return result;
    }

    /** Runs the release. @throws DeployException unless it is live */
    ReleaseResult run() {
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
            Release started = clusterWarnings.sifted(
                    () -> release.start(desired, sent, request.force, outageRetry::hasTimeLeft),
                    Release::codedWarnings);
            onStart.accept(started);
            ReleaseDiff diff = new ReleaseDiff(started.plan(), before);
            differences(diff).forEach(log::detail);
            warnings(diff).forEach(log::detail);
            log.line("started release " + started.id());
            log.line("in a browser: " + UiLinks.release(url, started.id()));
            Release now = watch.await(started, request.policy.timeout(), request.untilHold);
            if (interruption.isTriggered()) { // it has changed the apps, and reports the result
                throw new DeployException("the process was ended during release " + now.id() + ".").ofRelease(now.id());
            }
            return end(release, now, diff);
        } finally {
            interruption.close();
        }
    }

    /**
     * The cluster does not replace a release that runs two versions: requests have to go back to the old one first.
     */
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
        Stream<String> ofSecrets = desired.apps().stream()
                .filter(app -> diff.keepsTasks(app.get("id").text("")))
                .flatMap(app -> OutdatedSecrets.warnings(client, app).stream()
                        .map(text -> app.get("id").text("") + ": " + text));
        return Stream.of(
                        ReleaseTerms.warningsOf(desired.apps()),
                        ofSecrets,
                        diff.plan().warnings().stream().map(EscapedText::line))
                .flatMap(texts -> texts)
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

    private ReleaseResult end(ClusterRelease release, Release now, ReleaseDiff diff) {
        if (now.state().equals(Release.LIVE)) {
            log.line("live: " + watch.summary());
            Obstacles report = new Obstacles(client, caller.clock().now());
            watch.last().apps().stream()
                    .filter(app -> app.json().get("coverage").isObject())
                    .flatMap(app -> outageRetry.retry(() -> report.passedOver(app.id(), app.behind())).stream())
                    .forEach(line -> log.detail("warning: " + line));
            ServedRoutes routes = ServedRoutes.of(
                    client, watch.last().apps().stream().flatMap(app -> app.labels().keySet().stream()));
            desired.ids().forEach(id -> routes.faults(id).forEach(line -> log.detail("warning: " + line)));
            return reported(result(now, diff, Optional.empty(), "", List.of()));
        }
        if (request.untilHold && now.isHeld()) {
            caller.report(result(now, diff, Optional.of(DeployException.Code.HELD), "", List.of()));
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
        List<ReleaseResult.FailedTask> failedTasks =
                new FailureReport(client).failedTasks(watch.failures(), watch.previous());
        failedTasks.forEach(this::report);
        NotUndone.jobs(now).forEach(line -> log.detail("warning: " + line));
        boolean rollsBack = now.deployments().size() > 1;
        if (sent.isRollbackOpen() && !before.isEmpty() && !now.autoRollback()) {
            log.detail("it stays as it is: no earlier version was working, or that would meet data in a volume"
                    + " that the new one may have changed");
        }
        DeployException failure = rollsBack
                ? rolledBack(now, reason)
                : new DeployException(
                        late ? DeployException.Code.TIMED_OUT : DeployException.Code.FAILED,
                        desired.id() + " was not released: " + reason + ".\n" + release.describe(now) + ".");
        caller.report(result(now, diff, Optional.of(failure.code()), reason, failedTasks));
        throw failure.ofRelease(now.id());
    }

    private DeployException rolledBack(Release rollingBack, String reason) {
        log.line("rolling back");
        Release now = rollingBack.hasEnded() ? rollingBack : watch.await(rollingBack, request.policy.timeout(), false);
        if (now.state().equals(Release.ROLLED_BACK)) {
            String state = before.isEmpty() ? "removed again, because there was no previous version" : "rolled back";
            log.line(state + (before.isEmpty() ? "" : ": " + watch.summary()));
            return new DeployException(
                    DeployException.Code.ROLLED_BACK,
                    desired.id() + " was not released: " + reason + ".\nIt is " + state + ".");
        }
        return new DeployException(
                DeployException.Code.FAILED,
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

    private void report(ReleaseResult.FailedTask failedTask) {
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
                        desired.ids().stream().map(diff::line),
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

    private String address(App app) {
        return url + (app.isPod() ? "/v2/pods" + app.id() + "::" : "/v2/apps" + app.id() + "/") + "versions/"
                + app.version();
    }

    private ReleaseResult result(
            Release release,
            ReleaseDiff diff,
            Optional<DeployException.Code> failure,
            String why,
            List<ReleaseResult.FailedTask> culprits) {
        List<ReleaseResult.Workload> apps = watch.last().apps().stream()
                .map(app -> new ReleaseResult.Workload(
                        app.id(),
                        app.isPod(),
                        app.version(),
                        address(app),
                        release.urls(app.id()),
                        Optional.ofNullable(before.get(app.id())).map(App::version),
                        !diff.isUnchanged(app)))
                .toList();
        return new ReleaseResult(release.id(), failure, log.elapsed(), apps, why, culprits);
    }
}
