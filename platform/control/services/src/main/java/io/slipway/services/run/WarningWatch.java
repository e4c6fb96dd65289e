package io.slipway.services.run;

import io.slipway.client.ServiceReports;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.runtime.health.Problem;
import io.slipway.services.plan.PlanRun;
import io.slipway.services.plan.ServiceSpec;
import io.slipway.services.plan.ServiceState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Asks the services with the label {@value #LABEL} for their warnings, such as a failed connector, and reports these as
 * problems. It starts the plan that a service names as the remedy. On the leader and on its event loop; costs nothing
 * without such a service.
 */
final class WarningWatch {
    private static final String LABEL = "SLIPWAY_SERVICE_WARNINGS";
    private static final long PERIOD_NANOS = 5_000_000_000L;
    private static final Set<String> AUTOMATIC = Set.of("repair", "add-replicas");
    private static final int CAUSE_MAX = 500;
    /**
     * The least time between two starts of a plan, after a run that was complete, and after one that was stopped.
     */
    private static final Duration AFTER_SUCCESS = Duration.ofMinutes(5);

    private static final Duration AFTER_STOP = Duration.ofHours(6);

    private final PlanEngine engine;
    private final Function<String, List<PlanRun>> runs;
    private final Set<String> watched = ConcurrentHashMap.newKeySet();
    private final Set<String> asking = new HashSet<>();
    private final Map<String, Problem> problems = new TreeMap<>();
    private long nextNanos = Long.MIN_VALUE;

    /** @param runs the last run of each plan of an app */
    WarningWatch(PlanEngine engine, EndpointFeed apps, Function<String, List<PlanRun>> runs) {
        this.runs = runs;
        this.engine = engine;
        apps.subscribe((before, after) -> before.changesTo(after, (id, old, now) -> {
            if (now != null && now.app().instances() > 0 && isWatched(now.app().labels())) {
                watched.add(id.toString());
            } else {
                watched.remove(id.toString());
            }
        }));
    }

    /** Installed Cassandras lack the label, and their nodes run the program of their agent's release. */
    static boolean isWatched(Map<String, String> labels) {
        return labels.containsKey(LABEL)
                ? Labels.named(LABEL).isOn(labels)
                : "cassandra".equals(labels.get("DCOS_PACKAGE_NAME"));
    }

    /** What the services said last. */
    Stream<Problem> problems() {
        return problems.values().stream();
    }

    /** This process no longer leads. */
    void end() {
        problems.clear();
    }

    void tick(Instant now, long nanos) {
        problems.keySet().retainAll(watched);
        if (nanos >= nextNanos) {
            nextNanos = nanos + PERIOD_NANOS;
            watched.stream().filter(asking::add).forEach(app -> ask(app, now));
        }
    }

    /** A service that does not answer keeps its problem. */
    private void ask(String app, Instant now) {
        // What a node says during a plan may be out of date at its end.
        boolean idle = runs.apply(app).stream().noneMatch(PlanRun::isActive);
        CompletableFuture<Report> asked = engine.state(app)
                .thenApply(Optional::orElseThrow)
                .thenCompose(state ->
                        engine.report(state, "warnings", "").thenApply(reply -> new Report(state, reply.warnings())));
        engine.onLoop(asked, (report, failure) -> {
            asking.remove(app);
            if (failure == null && report.found().isPresent()) {
                ServiceReports.Warnings found = report.found().get();
                note(report.state(), String.join("; ", found.warnings()), found.critical());
                found.plan()
                        .filter(plan -> idle && !ranRecently(app, plan.name(), now))
                        .ifPresent(plan -> start(report.state(), plan));
            }
        });
    }

    private record Report(ServiceState state, Optional<ServiceReports.Warnings> found) {}

    private boolean ranRecently(String app, String plan, Instant now) {
        return runs.apply(app).stream()
                .filter(run -> run.plan().equals(plan))
                .anyMatch(run -> now.isBefore(run.startedAt().plus(run.isComplete() ? AFTER_SUCCESS : AFTER_STOP)));
    }

    /** A node must not have other nodes restarted or deleted. After a refusal the warning stays. */
    private void start(ServiceState state, ServiceReports.DuePlan plan) {
        if (AUTOMATIC.contains(plan.name())) {
            var _ = engine.start(state, plan.name(), plan.parameters());
        }
    }

    /** Another app can serve the service's path itself, as the pipeline does, and then has no list of nodes. */
    static String nextCommand(ServiceState state) {
        return state.resident() || state.labels().containsKey(ServiceSpec.LABEL)
                ? "slipway service " + state.app().substring(1) + " nodes"
                : "slipway app log " + state.app();
    }

    private void note(ServiceState state, String cause, boolean critical) {
        String app = state.app();
        if (cause.isEmpty()) {
            problems.remove(app);
        } else {
            String line =
                    cause.substring(0, Math.min(cause.length(), CAUSE_MAX)).replaceAll("\\p{Cntrl}", " ");
            problems.put(
                    app,
                    Problem.warning("service-warning", app, line, nextCommand(state))
                            .criticalIf(critical)
                            .withPath(app));
        }
    }
}
