package io.slipway.services.run;

import io.slipway.endpoints.EndpointFeed;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.runtime.health.Problem;
import io.slipway.services.plan.Reply;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Asks the services with the label {@value #LABEL} for their warnings, such as a failed connector, and reports these as
 * problems. On the leader and on its event loop; costs nothing without such a service.
 */
final class WarningWatch {
    private static final String LABEL = "SLIPWAY_SERVICE_WARNINGS";
    private static final long PERIOD_NANOS = 5_000_000_000L;
    private static final int CAUSE_MAX = 500;

    private final PlanEngine engine;
    private final Set<String> watched = ConcurrentHashMap.newKeySet();
    private final Set<String> asking = new HashSet<>();
    private final Map<String, Problem> problems = new TreeMap<>();
    private long nextNanos = Long.MIN_VALUE;

    WarningWatch(PlanEngine engine, EndpointFeed apps) {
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

    void tick(long nanos) {
        problems.keySet().retainAll(watched);
        if (nanos >= nextNanos) {
            nextNanos = nanos + PERIOD_NANOS;
            watched.stream().filter(asking::add).forEach(this::ask);
        }
    }

    /** A service that does not answer keeps its problem. */
    private void ask(String app) {
        CompletableFuture<Optional<List<String>>> asked = engine.state(app)
                .thenCompose(state -> engine.report(state.orElseThrow(), "warnings", ""))
                .thenApply(Reply::warnings);
        engine.onLoop(asked, (warnings, failure) -> {
            asking.remove(app);
            if (failure == null) {
                warnings.ifPresent(all -> note(app, String.join("; ", all)));
            }
        });
    }

    private void note(String app, String cause) {
        if (cause.isEmpty()) {
            problems.remove(app);
        } else {
            String line =
                    cause.substring(0, Math.min(cause.length(), CAUSE_MAX)).replaceAll("\\p{Cntrl}", " ");
            problems.put(
                    app,
                    Problem.warning("service-warning", app, line, "slipway service " + app.substring(1) + " nodes")
                            .withPath(app));
        }
    }
}
