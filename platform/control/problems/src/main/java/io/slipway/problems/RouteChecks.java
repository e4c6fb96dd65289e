package io.slipway.problems;

import io.slipway.endpoints.Proxies;
import io.slipway.marathonapi.PathId;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.snapshot.InstanceState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Follows what load balancers say about the backends of apps. Pure; for one leadership. */
final class RouteChecks {
    /** Load balancers report every 5 s. */
    private static final Duration CONFIRMED = Duration.ofSeconds(10);

    /** A deployment may stop before it starts, and a new task takes a while to listen. */
    private static final Duration RESTART = Duration.ofSeconds(40);

    private final Streaks<Failing> streaks = new Streaks<>();
    private final Map<String, String> failures = new HashMap<>();

    /** A report from before the first instance was ready says nothing about that instance. */
    private record Failing(PathId app, boolean hasReady) {
        static Failing of(AppState app) {
            return new Failing(app.spec().id(), app.count(InstanceState.READY) > 0);
        }
    }

    /** The clients of one load balancer are not helped by another that reaches the app. */
    void observe(List<Proxies.About> balancers, List<AppState> apps, long nanos) {
        failures.clear();
        balancers.stream()
                .flatMap(one -> one.backends().stream())
                .forEach(one ->
                        failures.merge(one.app(), one.failure(), (first, next) -> first.isEmpty() ? next : first));
        streaks.observe(
                apps.stream()
                        .filter(app -> app.expected() > 0 && !failure(app).isEmpty())
                        .map(Failing::of)
                        .collect(Collectors.toSet()),
                nanos);
    }

    private String failure(AppState app) {
        return failures.getOrDefault(app.spec().id().toString(), "");
    }

    boolean reaches(AppState app) {
        return "".equals(failures.get(app.spec().id().toString()));
    }

    /** Empty unless a route of the app has been without a working backend for long enough. */
    String outage(AppState app, boolean updating, Instant now) {
        List<Instance> ready = app.in(InstanceState.READY);
        boolean starts = ready.isEmpty()
                ? updating
                : ready.stream().allMatch(one -> one.since().plus(RESTART).isAfter(now));
        return streaks.hasLasted(Failing.of(app), starts ? RESTART : CONFIRMED) ? failure(app) : "";
    }
}
