package io.slipway.problems;

import io.slipway.endpoints.UsageFeed;
import io.slipway.http.paths.Started;
import io.slipway.master.health.NodeHealth;
import io.slipway.replication.Decision;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.ProblemList;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The one list of problems. The leader renews it every two seconds, and does not wait for the log with that: a log that
 * is slow may be one of the problems. Thread-safe.
 */
public final class ClusterProblems {
    private static final Duration PERIOD = Duration.ofSeconds(2);
    /** Later answers count in the next round. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(1);
    /** The pause after a round is at least so many times its duration, up to {@link #PAUSE_MAX}. */
    private static final int RESTRAINT = 20;

    private static final Duration PAUSE_MAX = Duration.ofSeconds(10);

    private final ComponentContext context;
    private final EventLoop loop;
    private final OpenProblems stored = new OpenProblems();
    private final Shell<OpenProblems, OpenProblems.Change, Void> shell;
    private volatile @Nullable ProblemSources sources;
    private volatile Optional<Inspection> latest = Optional.empty();
    /** Null on a follower. On the loop only. */
    private @Nullable Inspector inspector;

    /** Joins the log, which must not have been started. */
    public ClusterProblems(ComponentContext context, ReplicatedLog log) {
        this.context = context;
        this.loop = context.loop();
        this.shell = new Shell<>(loop, log, "problems", stored, effect -> {}, new Role());
    }

    /** Connects the sources, some of which read the list themselves. To be called before the log starts. */
    public Started watch(ProblemSources all, UsageFeed usage) {
        sources = all;
        new ClusterMeters(() -> latest).register(context.metrics(), usage);
        return Started.serving(new ProblemsApi(this::read)).withClose(() -> loop.execute(this::stop));
    }

    /** The list; empty on a follower, and before a leader's first round. */
    public Optional<ProblemList> current() {
        return latest.map(Inspection::list);
    }

    /** The health of the nodes in the last round; empty on a follower. */
    public CompletableFuture<List<NodeHealth>> nodeHealth() {
        return read().thenApply(
                        list -> latest.map(round -> round.nodes().health()).orElse(List.of()));
    }

    /** A new leader checks at once. A follower has what the last leader has recorded. */
    private CompletableFuture<ProblemList> read() {
        return current()
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> CompletableFuture.supplyAsync(this::round, loop)
                        .thenCompose(round -> round)
                        .thenApplyAsync(done -> current().orElseGet(this::recorded), loop));
    }

    private ProblemList recorded() {
        return new ProblemList(
                Inspector.sorted(stored.all()),
                List.of("everything, because no leader answers"),
                loop.clock().now(),
                Map.of());
    }

    private void repeat(Inspector mine, Duration pause) {
        EventLoop.Timer _ = loop.schedule(pause, () -> {
            if (mine.equals(inspector)) {
                round().exceptionally(failure -> {
                            LoggerFactory.getLogger(ClusterProblems.class)
                                    .warn("cannot renew the list of problems; trying again", failure);
                            return PAUSE_MAX;
                        })
                        .thenAccept(next -> repeat(mine, next));
            }
        });
    }

    /** Completes with the pause until the next one. */
    private CompletableFuture<Duration> round() {
        Inspector mine = inspector;
        if (mine == null) {
            return CompletableFuture.completedFuture(PERIOD);
        }
        CompletableFuture<Void> answered = mine.ask();
        EventLoop.Timer _ = loop.schedule(ANSWER_LIMIT, () -> answered.complete(null));
        return answered.handleAsync((done, failure) -> mine.equals(inspector) ? publish(mine) : PERIOD, loop);
    }

    private Duration publish(Inspector mine) {
        long start = loop.clock().nanoTime();
        Inspection result = mine.inspect();
        List<OpenProblems.Change> changes = stored.changesTo(mine.open());
        if (!changes.isEmpty()) {
            // Before anybody sees the list, so that what others record about a problem follows it in the log.
            var _ = shell.submitNow((core, now) -> new Decision<>(changes, List.of(), true));
        }
        latest = Optional.of(result).filter(any -> shell.isLeading());
        announce(result.changes());
        long pause = RESTRAINT * (loop.clock().nanoTime() - start);
        return Duration.ofNanos(Math.max(PERIOD.toNanos(), Math.min(pause, PAUSE_MAX.toNanos())));
    }

    /** After the list has changed: these events make the web UI read it again. */
    private void announce(ProblemTracker.Changes changes) {
        EventLog events = context.events();
        for (Problem one : changes.started()) {
            events.log("problem-started", "problem", one.id(), "path", one.path(), "reason", one.cause());
        }
        changes.ended().forEach(one -> events.log("problem-ended", "problem", one.id(), "path", one.path()));
    }

    private void stop() {
        inspector = null;
        latest = Optional.empty();
    }

    private final class Role implements Shell.LeadershipListener<OpenProblems> {
        @Override
        public void leading(OpenProblems core) {
            Inspector mine = new Inspector(context, Objects.requireNonNull(sources), core.all());
            inspector = mine;
            repeat(mine, PERIOD);
        }

        @Override
        public void following() {
            stop();
        }
    }
}
