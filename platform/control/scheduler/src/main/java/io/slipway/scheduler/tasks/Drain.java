package io.slipway.scheduler.tasks;

import io.slipway.endpoints.ProxyKind;
import io.slipway.endpoints.Watch;
import io.slipway.marathonapi.DrainLabels;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.TaskId;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What a task waits for between the decision to stop it and its SIGTERM. Pure.
 *
 * @param notice the least time, for those who do not acknowledge: clients of DNS, and foreign load balancers
 * @param kinds the proxies that are asked
 * @param limit how long open requests may take, after no proxy sends new ones
 */
record Drain(Duration notice, Set<ProxyKind> kinds, Duration limit) {
    /** Followers read new log records every 200 ms, and computing the routes of many apps takes a while. */
    static final Duration NOTICE = DrainLabels.usual(DrainLabels.DELAY);

    private static final Duration LIMIT = DrainLabels.usual(DrainLabels.TIMEOUT);

    /**
     * Empty if nobody needs time. Tasks with volumes do not wait for connections, unless their label says so: their
     * clients stay connected, and their replacements wait for them.
     *
     * @param following the proxies that would take the task out of rotation; only asked if any lead to it
     */
    static Optional<Drain> of(RunSpec app, Supplier<Set<ProxyKind>> following) {
        Set<ProxyKind> kinds = ProxyKind.leadingTo(app);
        Optional<Duration> delay = DrainLabels.seconds(app, DrainLabels.DELAY);
        if (ProxyKind.of(app).isEmpty()
                && delay.isEmpty()
                && (kinds.isEmpty() || !following.get().contains(ProxyKind.VIP))) {
            return Optional.empty();
        }
        return Optional.of(new Drain(
                delay.orElse(NOTICE),
                Set.copyOf(kinds.stream().filter(following.get()::contains).toList()),
                DrainLabels.seconds(app, DrainLabels.TIMEOUT).orElse(app.isResident() ? Duration.ZERO : LIMIT)));
    }

    Watch watch(TaskId task) {
        return new Watch(task.value(), kinds, 0, Watch.Purpose.DRAIN);
    }
}
