package io.slipway.agent.logs.forward;

import io.slipway.agent.logs.TaskOutputs;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Backoff;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Runs a {@link Forwarder} for each receiver of an agent, on a thread of its own. Thread-safe. */
public final class LogForwarding implements AutoCloseable {
    private static final UnitHealth.Unit UNIT = new UnitHealth.Unit(
            "slipway-agent-log-forwarding", "Log Forwarding", "Sends the output of tasks by syslog or OTLP");
    private static final Duration PERIOD = Duration.ofSeconds(1);

    /** Leaves processor time to the tasks while there is much to send. */
    private static final Duration BUSY_PAUSE = Duration.ofMillis(20);

    private static final Duration RETRY_MAX = Duration.ofSeconds(15);
    private static final Duration SAVE_PERIOD = Duration.ofSeconds(5);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(3);

    private final TaskOutputs outputs;
    private final String node;
    private final ComponentContext context;
    private final List<ForwardStatus> statuses = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    /** Reads how far the agent process before has come. Blocks. */
    public LogForwarding(ForwardSettings settings, TaskOutputs outputs, String node, ComponentContext context)
            throws IOException {
        this.outputs = outputs;
        this.node = node;
        this.context = context;
        add("syslog", settings.syslog().map(address -> new SyslogReceiver(address, settings, node)));
        add("otlp", settings.otlp().map(url -> new OtlpReceiver(url, settings, node)));
    }

    private void add(String protocol, Optional<Receiver> receiver) throws IOException {
        Path file = outputs.folder().resolve("forwarded-" + protocol + ".json");
        if (receiver.isEmpty()) {
            Files.deleteIfExists(file);
            return;
        }
        Clock clock = context.loop().clock();
        ForwardStatus status = new ForwardStatus(protocol, node, context.metrics(), context.events(), clock);
        Forwarder forwarder = new Forwarder(outputs, receiver.get(), status, file, clock.now());
        forwarder.save();
        statuses.add(status);
        threads.add(Daemons.named("forward-" + protocol).newThread(() -> run(forwarder, status, clock)));
    }

    /** Call it once, when the agent knows which tasks run. */
    public void start() {
        threads.forEach(Thread::start);
    }

    /** None without receivers. Trouble is a warning: it must not stop the upgrade or the patching of a node. */
    public List<UnitHealth> health() {
        return statuses.isEmpty()
                ? List.of()
                : List.of(UNIT.reporting(
                        statuses.stream()
                                .flatMap(status -> status.problems().stream())
                                .toList(),
                        "output is forwarded"));
    }

    private void run(Forwarder forwarder, ForwardStatus status, Clock clock) {
        Backoff backoff = new Backoff(PERIOD, RETRY_MAX, context.ids().random());
        long savedNanos = clock.nanoTime();
        Duration pause = Duration.ZERO;
        for (boolean last = false; !last; ) {
            last = isClosedWithin(pause);
            if (last || clock.nanoTime() - savedNanos > SAVE_PERIOD.toNanos()) {
                forwarder.save(); // before the round, which may hang
                savedNanos = clock.nanoTime();
            }
            try {
                pause = forwarder.round() ? BUSY_PAUSE : PERIOD;
                backoff.reset();
            } catch (IOException | RuntimeException e) {
                status.failed(e);
                pause = backoff.next();
            }
        }
        forwarder.save();
    }

    private boolean isClosedWithin(Duration pause) {
        try {
            return closed.await(pause.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Sends once more, but does not wait long for a receiver. */
    @Override
    public void close() {
        closed.countDown();
        try {
            for (Thread thread : threads) {
                thread.join(CLOSE_LIMIT.toMillis());
                thread.interrupt();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
