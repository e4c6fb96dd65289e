package io.slipway.problems;

import io.slipway.client.Capacity.AppSpread;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.JobsState;
import io.slipway.master.view.MasterView;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.ProblemList;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Checks all sources, for one leadership. Owner: the loop. */
final class Inspector {
    private static final Comparator<Problem> ORDER = Comparator.comparing(Problem::severity)
            .thenComparing(Problem::since, Comparator.reverseOrder())
            .thenComparing(Problem::id);

    private final ComponentContext context;
    private final ProblemSources sources;
    private final ProblemTracker tracker;
    private final PinProblems pins = new PinProblems(Pin.all());
    private final PlannedWork planned = new PlannedWork();
    private final AppWatch watch = new AppWatch(planned);
    private final Causes causes = new Causes();
    private final ClockProblems clocks;
    private final Instant started;
    private final Poll<JobsState> jobs;
    private final Poll<Inspection.Nodes> nodes;

    Inspector(ComponentContext context, ProblemSources sources, List<OpenProblems.Open> inherited) {
        this.context = context;
        this.sources = sources;
        this.clocks = new ClockProblems(context.clock());
        this.tracker = new ProblemTracker(inherited, context.clock().nanoTime());
        this.started = context.clock().now();
        this.jobs = new Poll<>(context.loop(), sources.jobs(), any -> Duration.ZERO);
        this.nodes = new Poll<>(
                context.loop(),
                () -> sources.master().get().thenComposeAsync(this::askNodes, context.loop()),
                Inspection.Nodes::pause);
    }

    private CompletableFuture<Inspection.Nodes> askNodes(MasterView view) {
        long tasks = view.frameworks().stream()
                .mapToLong(framework -> framework.tasks().size())
                .sum();
        Instant asked = clocks.origin();
        return sources.health()
                .apply(view)
                .thenApplyAsync(
                        health -> {
                            clocks.compare(health, asked);
                            return new Inspection.Nodes(health, view.agents(), view.deactivations(), tasks);
                        },
                        context.loop());
    }

    /** Completes when the sources that are due have answered or failed. */
    CompletableFuture<Void> ask() {
        return CompletableFuture.allOf(jobs.renew(), nodes.renew());
    }

    List<OpenProblems.Open> open() {
        return tracker.all();
    }

    static List<Problem> sorted(List<OpenProblems.Open> open) {
        return open.stream().map(OpenProblems.Open::problem).sorted(ORDER).toList();
    }

    /** Updates the list from the latest answers. */
    Inspection inspect() {
        Instant now = context.clock().now();
        List<Finding> found = new ArrayList<>();
        Set<String> unchecked = new TreeSet<>();
        long nanos = context.clock().nanoTime();
        Inspection.Nodes allNodes =
                known(nodes.latest(), NodeProblems.SOURCE, unchecked).orElse(Inspection.Nodes.NONE);
        List<AppState> apps = known(sources.scheduler().get(), AppProblems.SOURCE, unchecked)
                .map(snapshot -> checkApps(snapshot, allNodes, now, nanos, found))
                .orElse(List.of());

        Collection<JobEntry> allJobs = known(jobs.latest(), JobProblems.SOURCE, unchecked)
                .orElse(JobsState.EMPTY)
                .jobs()
                .values();
        allJobs.stream().flatMap(new JobProblems(sources.jobWaits(), now)::find).forEach(found::add);

        clocks.explain(
                        allNodes.health().stream()
                                .flatMap(new NodeProblems(tracker::isOpen, allNodes.deactivations())::find),
                        tracker::isOpen)
                .forEach(found::add);
        allNodes.agents().forEach(agent -> NodeProblems.drain(agent).ifPresent(found::add));
        allNodes.health().stream()
                .filter(node -> !node.answered())
                .map(NodeProblems::source)
                .forEach(unchecked::add);

        Optional<List<AppSpread>> spreads = sources.lostSpreads().get();
        spreads.ifPresent(all -> all.forEach(app -> found.add(SpreadProblems.find(app))));
        List<Finding> unplanned = planned.withoutRestore(found, tracker::isOpen, nanos);
        ProblemTracker.Changes changes = tracker.update(
                unplanned,
                source -> source.equals(SpreadProblems.SOURCE) ? spreads.isEmpty() : isAmong(source, unchecked),
                now,
                nanos);
        List<Problem> listed = sorted(open());
        return new Inspection(
                new ProblemList(listed, List.copyOf(unchecked), now, causes.update(unplanned, listed, nanos)),
                changes,
                apps,
                allJobs,
                allNodes);
    }

    private List<AppState> checkApps(
            SchedulerSnapshot snapshot, Inspection.Nodes allNodes, Instant now, long nanos, List<Finding> found) {
        AppWatch.Round round = AppWatch.Round.of(snapshot, sources.balancers().get(), allNodes);
        List<AppState> apps = round.apps();
        List<Finding> failing = watch.find(round, AppProblems.of(snapshot, tracker::isOpen, started, now), nanos);
        found.addAll(failing);
        RegistryProblems.find(failing).forEach(found::add);
        apps.forEach(app -> pins.find(app.spec(), now).ifPresent(found::add));
        AppProblems.orphans(snapshot).forEach(found::add);
        found.addAll(LostVolumes.find(snapshot.volumes(), snapshot.root(), tracker::isOpen));
        snapshot.releases().forEach(release -> ReleaseProblems.find(release).ifPresent(found::add));
        round.balancers().stream().flatMap(RouteProblems::find).forEach(found::add);
        return apps;
    }

    private static <T> Optional<T> known(Optional<T> answer, String source, Set<String> unchecked) {
        if (answer.isEmpty()) {
            unchecked.add(source);
        }
        return answer;
    }

    /** Without the list of nodes, no single node is checked either. */
    private static boolean isAmong(String source, Set<String> unchecked) {
        boolean ofNode = !source.equals(AppProblems.SOURCE) && !source.equals(JobProblems.SOURCE);
        return unchecked.contains(source) || (ofNode && unchecked.contains(NodeProblems.SOURCE));
    }
}
