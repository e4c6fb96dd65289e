package io.slipway.agent.logs;

import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Pause;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks at the output of running tasks whenever it grows, which gives the lines their times. Linux reports changes in
 * sandboxes. Those that change all the time are polled instead, which costs less, and so are all on other systems. One
 * thread does this for all tasks; it starts with the first. Thread-safe.
 */
public final class OutputWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OutputWatch.class);
    private static final long POLL_MS = 25;

    /** In each round all are looked at, in case a report was lost. */
    private static final long ROUND_MS = 2000;

    private static final int REPORTS_IN_A_ROUND_MAX = 500;

    /** The last output of a task arrives after its end. */
    private static final int ROUNDS_AFTER_END = 2;

    private final TaskOutputs outputs;
    private final Clock clock;
    private final Map<TaskOutput, Watched> watched = new HashMap<>();
    private final Map<WatchKey, Watched> byKey = new HashMap<>();
    private final Queue<TaskOutput> added = new ConcurrentLinkedQueue<>();
    private Set<TaskOutput> running = Set.of();
    private @Nullable Thread thread;
    private volatile boolean closed;

    /** Whether the thread may be interrupted to wake it. At other times that would close the file that it uses. */
    private boolean waiting;

    private static final class Watched {
        final TaskOutput output;

        @Nullable
        WatchKey key;

        int reports;
        int roundsEnded;

        Watched(TaskOutput output) {
            this.output = output;
        }
    }

    /** Watches nothing yet. */
    public OutputWatch(TaskOutputs outputs, Clock clock) {
        this.outputs = outputs;
        this.clock = clock;
    }

    /** Sets the tasks that run now. Does not block. */
    public synchronized void watch(Set<TaskOutput> now) {
        for (TaskOutput output : now) {
            if (!running.contains(output)) {
                output.setEnded(false);
                added.add(output);
            }
        }
        running = Set.copyOf(now);
        if (thread == null && !added.isEmpty()) {
            thread = Daemons.start("output-times", this::run);
        }
        wake();
    }

    private synchronized void wake() {
        if (waiting && thread != null) {
            thread.interrupt();
        }
    }

    /** Returns whether there is nothing else to do. */
    private synchronized boolean setWaiting(boolean now) {
        waiting = now;
        return !Thread.interrupted() && added.isEmpty() && !closed;
    }

    private void run() {
        try (WatchService service = service()) {
            long polled = nowMs();
            long round = polled;
            while (!closed) {
                for (TaskOutput output = added.poll(); output != null; output = added.poll()) {
                    poll(watched.computeIfAbsent(output, Watched::new), service);
                    outputs.remember(output);
                }
                await(service, (byKey.size() < watched.size() ? polled + POLL_MS : round + ROUND_MS) - nowMs())
                        .ifPresent(this::reported);
                if (nowMs() - polled >= POLL_MS) {
                    watched.values().stream().filter(one -> one.key == null).forEach(one -> poll(one, service));
                    polled = nowMs();
                }
                if (nowMs() - round >= ROUND_MS) {
                    watched.values().removeIf(this::endRound);
                    round = nowMs();
                }
            }
            watched.values().forEach(OutputWatch::look);
        } catch (IOException e) {
            LOG.debug("cannot stop watching sandboxes", e);
        }
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanoTime());
    }

    private static @Nullable WatchService service() {
        try {
            return "Linux".equals(System.getProperty("os.name"))
                    ? FileSystems.getDefault().newWatchService()
                    : null;
        } catch (IOException e) {
            LOG.info("polling the output of tasks, because sandboxes cannot be watched: {}", e.getMessage());
            return null;
        }
    }

    private Optional<WatchKey> await(@Nullable WatchService service, long limitMs) {
        long ms = setWaiting(true) ? Math.max(0, limitMs) : 0;
        try {
            if (service != null) {
                return Optional.ofNullable(service.poll(ms, TimeUnit.MILLISECONDS));
            }
            Pause.sleep(Duration.ofMillis(ms));
            return Optional.empty();
        } catch (InterruptedException e) {
            return Optional.empty(); // woken
        } finally {
            setWaiting(false);
        }
    }

    private void reported(WatchKey key) {
        Watched one = byKey.get(key);
        if (one != null) {
            one.reports += key.pollEvents().stream().mapToInt(WatchEvent::count).sum();
            if (!key.reset() || one.reports >= REPORTS_IN_A_ROUND_MAX) {
                cancel(one);
            }
            look(one);
        }
    }

    private void poll(Watched one, @Nullable WatchService service) {
        if (service != null && one.reports < REPORTS_IN_A_ROUND_MAX && Files.isDirectory(one.output.sandbox())) {
            try {
                one.key = one.output.sandbox().register(service, StandardWatchEventKinds.ENTRY_MODIFY);
                byKey.put(one.key, one);
            } catch (IOException e) {
                one.reports = REPORTS_IN_A_ROUND_MAX;
                LOG.debug("cannot watch {}", one.output.sandbox(), e);
            }
        }
        look(one);
    }

    /** Returns whether it was the last round for this task. */
    private boolean endRound(Watched one) {
        look(one);
        one.reports = 0;
        synchronized (this) {
            one.roundsEnded = running.contains(one.output) ? 0 : one.roundsEnded + 1;
            if (one.roundsEnded < ROUNDS_AFTER_END) {
                return false;
            }
            one.output.setEnded(true);
        }
        cancel(one);
        return true;
    }

    private void cancel(Watched one) {
        if (one.key != null) {
            one.key.cancel();
            byKey.remove(one.key);
            one.key = null;
        }
    }

    private static void look(Watched one) {
        for (StreamIndex stream : one.output.streams()) {
            try {
                stream.look();
            } catch (IOException | RuntimeException e) {
                LOG.debug("cannot look at {} of {}", stream.name(), one.output.task(), e); // a search reports it
            }
        }
    }

    /** Waits until nothing more is written to the work folder. */
    @Override
    public void close() {
        Thread started;
        synchronized (this) {
            closed = true;
            started = thread;
            wake();
        }
        try {
            if (started != null) {
                started.join(Duration.ofSeconds(10).toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
