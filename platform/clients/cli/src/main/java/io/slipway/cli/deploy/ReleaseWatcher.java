package io.slipway.cli.deploy;

import io.slipway.cli.app.AppReport;
import io.slipway.cli.app.Apps;
import io.slipway.cli.connection.Context;
import io.slipway.cli.connection.Poller;
import io.slipway.cli.release.JobProgress;
import io.slipway.cli.release.ReleaseProgress;
import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.Node;
import io.slipway.client.QueueEntry;
import io.slipway.client.Release;
import io.slipway.client.SlipwayClient;
import io.slipway.client.TaskFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Polls a release and its apps, and reports events. Not thread-safe. */
final class ReleaseWatcher {
    /** After a failover the cluster needs some time until it can judge a release. */
    private static final Duration GRACE = Duration.ofMinutes(1);

    private final Context context;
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
    private boolean responds = true;
    private boolean awaited;

    /** Records the state of the apps before the change. */
    ReleaseWatcher(Context context, SlipwayClient client, ProgressLog log, List<String> ids) {
        this.context = context;
        this.client = client;
        this.log = log;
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
        long begin = awaited ? context.clock().nanoTime() : log.start();
        awaited = true;
        while (true) {
            Optional<Release> now = poll(release.id());
            if (now.isPresent()
                    && (!now.get().state().equals(release.state())
                            || (untilHold && now.get().isHeld()))) {
                return now.get();
            } else if (now.filter(one -> one.stage().isPresent() || one.awaitsJobs())
                    .isPresent()) {
                begin = context.clock().nanoTime(); // each of its phases has a limit in the cluster
            }
            Duration longest = now.isPresent() ? limit.plus(GRACE) : limit;
            if (context.clock().nanoTime() - begin > longest.toNanos()
                    || Thread.currentThread().isInterrupted()) {
                return release;
            }
            context.pause().pause(Poller.INTERVAL);
        }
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
                        .map(app -> (ids.size() > 1 ? app.id() + " " : "") + AppReport.summary(app))
                        .toList());
    }

    private void recordFailures(ReleaseState state) {
        state.failures().stream()
                .filter(failureFilter::isOwn)
                .forEach(failure -> failures.putIfAbsent(failure.taskId(), failure));
    }

    /** A change of the leader or a network outage does not end a release. */
    private Optional<Release> poll(String id) {
        try {
            Release release = client.releases().get(id);
            previous = last;
            last = readState();
            if (!responds) {
                log.line("the cluster responds again");
                responds = true;
            }
            List<String> events = releaseEvents.newEvents(last, failureFilter);
            jobs.news(release).forEach(log::line);
            events.forEach(log::line);
            progress.news(release).forEach(log::line);
            if (releaseEvents.isWaiting()) {
                releaseEvents.nodeEvents(nodes()).forEach(log::line);
            }
            recordFailures(last);
            return Optional.of(release);
        } catch (ClientException e) {
            if (e.code() == ClientException.Code.REFUSED && e.status() < 500) {
                throw e;
            }
            if (responds) {
                log.line("the cluster does not respond, but the release continues there: " + e.getMessage());
                responds = false;
            }
            return Optional.empty();
        }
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
