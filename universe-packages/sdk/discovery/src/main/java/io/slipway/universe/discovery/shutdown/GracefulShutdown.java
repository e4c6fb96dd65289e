package io.slipway.universe.discovery.shutdown;

import io.slipway.client.ClientException;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Pause;
import io.slipway.runtime.time.Retry;
import io.slipway.universe.discovery.AppState;
import io.slipway.universe.discovery.Discovery;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Handles SIGTERM in a node of a stateful service. For a restart or an update the node stops at once and later returns
 * to its data. If the app was scaled in, the node is first decommissioned: it moves its data to the others.
 *
 * <p>SIGTERM does not say why the task is killed, so the node asks the front door how many instances the app should
 * have. If that does not respond, the node stops at once: its data stays on its volume and is used again when the app
 * is scaled out.
 */
public final class GracefulShutdown {
    /** Set by app definitions whose kill grace period is long enough to decommission a node. */
    public static final String VARIABLE = "SLIPWAY_LEAVES";

    static final Duration STATE_TIMEOUT = Duration.ofSeconds(15);
    static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(5);

    private final int index;
    private final Supplier<Optional<AppState>> app;
    private final Decommissioner decommissioner;
    private final Clock clock;
    private final Consumer<Duration> pause;
    private final PrintStream log;

    /**
     * @param index of this instance
     * @param app as the front door reports it; empty if it was removed; throws {@link ClientException}
     * @param pause sleeps for a duration
     */
    GracefulShutdown(
            int index,
            Supplier<Optional<AppState>> app,
            Decommissioner decommissioner,
            Clock clock,
            Consumer<Duration> pause,
            PrintStream log) {
        this.index = index;
        this.app = app;
        this.decommissioner = decommissioner;
        this.clock = clock;
        this.pause = pause;
        this.log = log;
    }

    /**
     * From now on, SIGTERM decommissions this node if the app was scaled in. The process always exits with code 143.
     * Does nothing unless {@link #VARIABLE} is set.
     *
     * @param index of this instance
     */
    public static void onSigterm(
            Map<String, String> environment, String appId, int index, Decommissioner decommissioner) {
        if (!environment.containsKey(VARIABLE)) {
            return;
        }
        GracefulShutdown shutdown = new GracefulShutdown(
                index,
                () -> Discovery.ofTask(environment, System.err).find(appId),
                decommissioner,
                Clock.system(),
                Pause::unlessInterrupted,
                System.err);
        AtomicBoolean started = new AtomicBoolean();
        Sigterm.handle(() -> {
            if (started.compareAndSet(false, true)) {
                new Thread(() -> shutdown.exitAfterRun(Path.of("leaving")), "shutdown").start();
            }
        });
    }

    private void exitAfterRun(Path heartbeat) {
        try {
            writeHeartbeats(heartbeat);
            run();
        } catch (RuntimeException e) {
            log.println("stopping without being decommissioned: " + e);
        }
        System.exit(143);
    }

    /** Decommissions the node if the app has enough instances without it. */
    void run() {
        String reported = "";
        while (isSurplus()) {
            if (reported.isEmpty()) {
                reported = "the app was scaled in: moving this node's data to the others before it stops";
                log.println(reported);
            }
            Optional<String> obstacle = decommissioner.decommission();
            if (obstacle.isEmpty()) {
                log.println("this node has left its cluster");
                return;
            }
            if (!obstacle.get().equals(reported)) {
                reported = obstacle.get();
                log.println("this node cannot leave its cluster yet: " + reported);
            }
            pause.accept(RETRY_INTERVAL);
        }
    }

    private boolean isSurplus() {
        Retry.Attempts attempts = Retry.every(POLL_INTERVAL)
                .within(clock, STATE_TIMEOUT)
                .pausing(pause)
                .start();
        String why = "it still lists this node";
        do {
            try {
                Optional<AppState> state = app.get();
                // The response may be older than the kill; it is current once this instance is missing.
                if (state.isEmpty()
                        || state.get().instances().stream().noneMatch(instance -> instance.index() == index)) {
                    return state.filter(this::hasEnoughOthers).isPresent();
                }
            } catch (ClientException e) {
                why = String.valueOf(e.getMessage());
            }
        } while (attempts.again());
        log.println("cannot find out from the API port whether the app was scaled in (" + why + "): stopping as"
                + " for a restart");
        return false;
    }

    /** An app scaled to 0 is only suspended: its nodes keep their data. */
    private boolean hasEnoughOthers(AppState state) {
        long others = state.instances().stream()
                .filter(instance -> instance.index() != index)
                .count();
        return state.target() > 0 && others >= state.target();
    }

    /** Writes to a file regularly, so that {@link NodeScript} does not kill this process. */
    private void writeHeartbeats(Path file) {
        Daemons.start("heartbeat", () -> {
            try {
                for (int beat = 0; ; beat++) {
                    Files.writeString(file, Integer.toString(beat));
                    Pause.unlessInterrupted(HEARTBEAT_INTERVAL);
                }
            } catch (IOException e) {
                log.println("cannot write the heartbeat file " + file.toAbsolutePath() + ": " + e);
            }
        });
    }
}
