package io.slipway.scheduler.tasks;

import io.slipway.endpoints.ProxyKind;
import io.slipway.endpoints.Watch;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.RunSpec;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * What a task waits for between the decision to stop it and its SIGTERM. Pure.
 *
 * @param notice the least time, for those who do not acknowledge: clients of DNS, and foreign load balancers
 * @param kinds the proxies that are asked
 * @param limit how long open requests may take, after no proxy sends new ones
 */
record Drain(Duration notice, Set<ProxyKind> kinds, Duration limit) {
    /** Followers read new log records every 200 ms, and computing the routes of many apps takes a while. */
    static final Duration NOTICE = Duration.ofSeconds(1);

    /** How long proxies may take to acknowledge. */
    static final Duration ACKNOWLEDGEMENT = Duration.ofSeconds(10);

    static final String DELAY_LABEL = "SLIPWAY_DRAIN_DELAY";
    static final String TIMEOUT_LABEL = "SLIPWAY_DRAIN_TIMEOUT";

    private static final Duration LIMIT = Duration.ofSeconds(30);

    /**
     * Empty if nobody needs time. Tasks with volumes do not wait for connections, unless their label says so: their
     * clients stay connected, and their replacements wait for them.
     *
     * @param last whether proxies will keep using it, because no other task serves
     */
    static Optional<Drain> of(RunSpec app, BooleanSupplier last) {
        Set<ProxyKind> kinds = ProxyKind.of(app);
        Optional<Duration> delay = seconds(app, DELAY_LABEL);
        if (kinds.isEmpty() && delay.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Drain(
                delay.orElse(NOTICE),
                !(app instanceof AppDefinition) || last.getAsBoolean() ? Set.of() : kinds,
                seconds(app, TIMEOUT_LABEL).orElse(app.isResident() ? Duration.ZERO : LIMIT)));
    }

    private static Optional<Duration> seconds(RunSpec app, String label) {
        return Optional.ofNullable(app.labels().get(label))
                .map(String::strip)
                .filter(text -> text.matches("\\d{1,5}"))
                .map(text -> Duration.ofSeconds(Long.parseLong(text)));
    }

    Watch watch(String task) {
        return new Watch(task, kinds, 0, Watch.Purpose.DRAIN);
    }
}
