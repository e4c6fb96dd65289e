package io.slipway.universe.discovery;

import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Pause;
import io.slipway.runtime.time.Retry;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** Looks up apps at the front door and waits for them. Prints what it waits for. Not thread-safe. */
public final class Discovery {
    private static final Duration MIN_PAUSE = Duration.ofMillis(250);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(3);
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(15);

    private final Function<String, Optional<App>> apps;
    private final Clock clock;
    private final Consumer<Duration> pause;
    private final PrintStream progress;

    /**
     * @param apps looks up an app by id; empty if there is none; throws {@link ClientException} on errors
     * @param pause sleeps for a duration
     * @param progress where to print what is waited for
     */
    Discovery(Function<String, Optional<App>> apps, Clock clock, Consumer<Duration> pause, PrintStream progress) {
        this.apps = apps;
        this.clock = clock;
        this.pause = pause;
        this.progress = progress;
    }

    /**
     * Creates it for a task, which has the address of the front door in its environment.
     *
     * @throws DiscoveryException if {@code SLIPWAY_URL} is missing or invalid
     */
    public static Discovery ofTask(Map<String, String> environment, PrintStream progress) {
        SlipwayClient client = new SlipwayClient(TaskConnection.of(environment));
        return new Discovery(id -> client.apps().find(id), Clock.system(), Pause::unlessInterrupted, progress);
    }

    /**
     * The app's present state; empty if there is no such app.
     *
     * @throws ClientException if the front door does not respond
     */
    public Optional<AppState> find(String appId) {
        return apps.apply(appId).map(AppState::of);
    }

    /**
     * Polls the app until {@code check} returns a result. Also retries while the front door does not respond.
     *
     * @param condition what is waited for, for messages
     * @param check gets the app and the time waited so far; returns empty to continue
     * @throws DiscoveryException after {@code timeout}, with the last state
     */
    public <T> T await(
            String appId, String condition, Duration timeout, BiFunction<AppState, Duration, Optional<T>> check) {
        long start = clock.nanoTime();
        long printedAt = start - PROGRESS_INTERVAL.toNanos();
        String last = "";
        Retry.Attempts attempts =
                Retry.doubling(MIN_PAUSE, MAX_PAUSE).pausing(pause).start();
        while (true) {
            Duration waited = Duration.ofNanos(clock.nanoTime() - start);
            String seen;
            try {
                Optional<AppState> state = find(appId);
                Optional<T> result = state.flatMap(app -> check.apply(app, waited));
                if (result.isPresent()) {
                    return result.get();
                }
                seen = state.map(AppState::progress).orElse("the app does not exist yet");
            } catch (ClientException e) {
                seen = "the API port does not respond: " + e.getMessage();
            }
            if (waited.compareTo(timeout) >= 0) {
                throw new DiscoveryException("gave up waiting for " + condition + " of " + appId + " after "
                        + timeout.toSeconds() + " s: " + seen);
            }
            if (!seen.equals(last) || clock.nanoTime() - printedAt >= PROGRESS_INTERVAL.toNanos()) {
                progress.println("waiting for " + condition + " of " + appId + ": " + seen);
                last = seen;
                printedAt = clock.nanoTime();
            }
            if (!attempts.again()) {
                throw new DiscoveryException("interrupted while waiting");
            }
        }
    }
}
