package io.slipway.deploy.release;

import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.Node;
import io.slipway.client.QueueEntry;
import io.slipway.client.Release;
import io.slipway.client.SlipwayClient;
import io.slipway.client.TaskFailure;
import io.slipway.deploy.Caller;
import io.slipway.deploy.watch.Apps;
import io.slipway.deploy.watch.JobProgress;
import io.slipway.deploy.watch.Obstacles;
import io.slipway.deploy.watch.ReleaseProgress;
import io.slipway.deploy.watch.ReleaseWaiter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Polls a release and its apps, and reports events. Not thread-safe. */
final class ReleaseWatcher {
    /** After a failover the cluster needs some time until it can judge a release. */
    private static final Duration GRACE = Duration.ofMinutes(1);

    private final Caller caller;
    private final SlipwayClient client;
    private final ProgressLog log;
    private final List<String> ids;
    private final ReleaseEvents releaseEvents;
    private final JobProgress jobs;
    private final ReleaseProgress progress = new ReleaseProgress();
    private final Map<String, TaskFailure> failures = new LinkedHashMap<>();
    private ReleaseState last = new ReleaseState(List.of(), List.of());
    private FailureFilter failureFilter;
    private ReleaseState previous = last;
    private final ReleaseWaiter waiter;
    private long begin;
    private boolean awaited;

    /** Records the state of the apps before the change. */
    ReleaseWatcher(Caller caller, SlipwayClient client, ProgressLog log, List<String> ids) {
        this.caller = caller;
        this.client = client;
        this.log = log;
        this.waiter = new ReleaseWaiter(caller, client, log::line);
        this.jobs = new JobProgress(client);
        this.ids = List.copyOf(ids);
        this.releaseEvents = new ReleaseEvents(ids.size() > 1);
        last = readState();
        failureFilter = new FailureFilter(last, "");
        releaseEvents.begin(last);
    }

    /** The state at the last poll. */
    ReleaseState last() {
        return last;
    }

    /** The failures of tasks of the new version, in the order in which they were seen. */
    List<TaskFailure> failures() {
        return List.copyOf(failures.values());
    }

    /**
     * Returns the release when its state has changed, or as it was when the time is up. The cluster ends a release that
     * is late itself, so this only matters if it does not respond.
     *
     * @param limit the time limit of the release; for its first state it starts with this command
     */
    Release await(Release release, Duration limit, boolean untilHold) {
        failureFilter = new FailureFilter(last, release.since());
        failures.clear();
        begin = awaited ? caller.clock().nanoTime() : log.start();
        awaited = true;
        Predicate<Release> hasMoved = now -> {
            report(now);
            return !now.state().equals(release.state()) || (untilHold && now.isHeld());
        };
        return waiter.await(release.id(), hasMoved, now -> isLate(now, limit)).orElse(release);
    }

    private boolean isLate(Optional<Release> now, Duration limit) {
        if (now.filter(one -> one.stage().isPresent() || one.awaitsJobs()).isPresent()) {
            begin = caller.clock().nanoTime(); // each of its phases has a limit in the cluster
        }
        return caller.clock().nanoTime() - begin > (now.isPresent() ? limit.plus(GRACE) : limit).toNanos();
    }

    /** The state at the poll before: a release that is rolled back has changed by the last one. */
    ReleaseState previous() {
        return previous;
    }

    /** A summary of the apps in one line. */
    String summary() {
        return summary(last);
    }

    /** A summary of the apps in one line, as they were then. */
    String summary(ReleaseState state) {
        return String.join(
                "; ",
                state.apps().stream()
                        .map(app -> (ids.size() > 1 ? app.id() + " " : "") + Obstacles.summary(app))
                        .toList());
    }

    private void recordFailures(ReleaseState state) {
        state.failures().stream()
                .filter(failureFilter::isOwn)
                .forEach(failure -> failures.putIfAbsent(failure.taskId(), failure));
    }

    private void report(Release release) {
        previous = last;
        last = readState();
        List<String> events = releaseEvents.newEvents(last, failureFilter);
        jobs.news(release).forEach(log::line);
        events.forEach(log::line);
        progress.news(release).forEach(log::line);
        if (releaseEvents.isWaiting()) {
            releaseEvents.nodeEvents(nodes()).forEach(log::line);
        }
        recordFailures(last);
    }

    /** Empty for users who may not list them. */
    private List<Node> nodes() {
        try {
            return client.nodes().list();
        } catch (ClientException e) {
            return List.of();
        }
    }

    private ReleaseState readState() {
        List<App> apps = new ArrayList<>();
        ids.forEach(id -> Apps.findAppOrPod(client, id).ifPresent(apps::add));
        boolean complete = apps.stream().allMatch(app -> app.tasks().size() >= app.wanted());
        List<QueueEntry> waiting = complete
                ? List.of()
                : client.queue().list().stream()
                        .filter(entry -> ids.contains(entry.appId()))
                        .toList();
        return new ReleaseState(apps, waiting);
    }
}
