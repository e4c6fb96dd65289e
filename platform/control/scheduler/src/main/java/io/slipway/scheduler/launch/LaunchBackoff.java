package io.slipway.scheduler.launch;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.runtime.skew.StoredTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The back-off of apps whose tasks keep failing: how long the next launch is delayed. Tracked by app and configuration,
 * so a changed app starts without delay. Kept in memory only, so a failover ends all delays. Owner thread only.
 *
 * @see <a href="https://mesosphere.github.io/marathon/docs/configure-task-handling.html">Marathon: launch backoff</a>
 */
public final class LaunchBackoff {
    /** A task that ran for this long has started successfully: the next failure counts as the first. */
    public static final Duration VIABLE = Duration.ofSeconds(60);

    private final Map<Key, Delay> delays = new HashMap<>();

    /**
     * A task ended although nobody killed it.
     *
     * @param ran how long it ran; zero if it never did
     */
    public void failed(RunSpec app, Duration ran, Instant now) {
        Key key = Key.of(app);
        Delay earlier = delays.get(key);
        boolean goesOn = earlier != null && ran.compareTo(VIABLE) < 0 && !expired(earlier, app, now);
        Duration length = earlier != null && goesOn
                ? app.backoff().after(earlier.length())
                : app.backoff().first();
        delays.put(key, new Delay(length, now.plus(length)));
    }

    /** Ends the delay of {@code app}. */
    public void reset(PathId app) {
        delays.keySet().removeIf(key -> key.app().equals(app));
    }

    /** When {@code app} can be launched again; empty when it can be launched now. */
    public Optional<Instant> until(RunSpec app, Instant now) {
        Delay delay = delays.get(Key.of(app));
        return delay == null || StoredTimes.hasPassed(delay.until().minus(delay.length()), delay.length(), now)
                ? Optional.empty()
                : Optional.of(delay.until());
    }

    /** The length of the current or last delay of {@code app}; zero without one. */
    public Duration length(RunSpec app) {
        Delay delay = delays.get(Key.of(app));
        return delay == null ? Duration.ZERO : delay.length();
    }

    /** A delay is forgotten after a time without failures as long as the maximum delay. */
    private static boolean expired(Delay delay, RunSpec app, Instant now) {
        Duration longest = Duration.ofSeconds(app.backoff().maxLaunchDelaySeconds());
        Duration kept = longest.compareTo(VIABLE) > 0 ? longest : VIABLE;
        return delay.until().plus(kept).isBefore(now);
    }

    private record Key(PathId app, Instant configVersion) {
        static Key of(RunSpec app) {
            return new Key(app.id(), app.versionInfo().lastConfigChangeAt());
        }
    }

    private record Delay(Duration length, Instant until) {}
}
