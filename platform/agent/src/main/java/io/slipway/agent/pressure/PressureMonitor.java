package io.slipway.agent.pressure;

import io.slipway.agent.identity.AgentEvents;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Examines the machine every 15 s, and reports to the master when it can no longer start tasks, or can again. After a
 * task has failed, and while there is pressure, it looks every 3 s. Owner: the agent's loop.
 */
public final class PressureMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(PressureMonitor.class);
    private static final Duration PERIOD = Duration.ofSeconds(15);
    private static final Duration TICK = Duration.ofSeconds(3);
    private static final Duration HANGING = Duration.ofMinutes(1);

    private final EventLoop loop;
    private final Executor blocking;
    private final MachineReader machine;
    private final StartProbes probes;
    private final AgentEvents events;
    private final Consumer<FromAgent> master;
    private final BiConsumer<Reading, Inodes> onReading;
    private final PressureGauge gauge = new PressureGauge();
    private List<FromAgent.Pressure> pressures = List.of();
    private EventLoop.@Nullable Timer timer;
    private CompletableFuture<?> examination = CompletableFuture.completedFuture(null);
    private volatile boolean examining;
    private boolean suspicious;
    private int ticksWaited;
    private long readNanos;
    private long nextNoticeNanos;

    /**
     * @param master sends a message to the master; drops it without a session
     * @param onReading gets a reading every 15 s and at each change, on the loop, when {@link #pressures} is up to date
     */
    public PressureMonitor(
            EventLoop loop,
            Executor blocking,
            MachineReader machine,
            StartProbes probes,
            AgentEvents events,
            Consumer<FromAgent> master,
            BiConsumer<Reading, Inodes> onReading) {
        this.loop = loop;
        this.blocking = blocking;
        this.machine = machine;
        this.probes = probes;
        this.nextNoticeNanos = loop.clock().nanoTime();
        this.events = events;
        this.master = master;
        this.onReading = onReading;
    }

    /** Reads now and every 15 s. */
    public void start() {
        read();
        timer = loop.every(TICK, this::tick);
    }

    /** Ends the readings. */
    public void stop() {
        if (timer != null) {
            timer.cancel();
        }
    }

    /** What is scarce now. */
    public List<FromAgent.Pressure> pressures() {
        return pressures;
    }

    /** A session with a master has started: a new leader does not know the pressures. */
    public void connected() {
        if (!pressures.isEmpty()) {
            master.accept(new FromAgent.Conditions(pressures));
        }
    }

    /** A task has failed. Only the probes can tell whether the machine is to blame. */
    public void taskFailed() {
        if (!suspicious) {
            read();
        }
        suspicious = true;
    }

    private void tick() {
        Duration passed = Duration.ofNanos(loop.clock().nanoTime() - readNanos);
        if (!examination.isDone()) {
            if (examining && ++ticksWaited > HANGING.dividedBy(TICK)) {
                update(List.of(new FromAgent.Pressure(
                        FromAgent.Pressure.Kind.WRITES,
                        "cannot write in " + machine.work() + ": the disk does not answer")));
            }
        } else if (suspicious
                || !pressures.isEmpty()
                || passed.plus(TICK.dividedBy(2)).compareTo(PERIOD) >= 0) {
            suspicious = false;
            read();
        }
    }

    /** One examination at a time, because a disk that hangs would take all threads. */
    private void read() {
        if (!examination.isDone()) {
            return;
        }
        readNanos = loop.clock().nanoTime();
        try {
            examination = CompletableFuture.runAsync(this::examine, blocking);
        } catch (RejectedExecutionException e) {
            LOG.warn("the agent's threads are overloaded; the machine is read again in {} s", PERIOD.toSeconds());
        }
    }

    private void examine() {
        Reading reading;
        StartProbes.Result probed;
        examining = true;
        try {
            reading = machine.read();
            probed = probes.run();
        } finally {
            examining = false;
        }
        try {
            loop.execute(() -> judge(reading, probed));
        } catch (RejectedExecutionException e) {
            LOG.debug("the agent is closing or overloaded; a reading of the machine is dropped", e);
        }
    }

    private void judge(Reading reading, StartProbes.Result probed) {
        ticksWaited = 0;
        boolean changed = update(gauge.judge(reading, probed));
        long now = loop.clock().nanoTime();
        if (changed || now - nextNoticeNanos >= 0) {
            nextNoticeNanos = now + PERIOD.minus(TICK).toNanos();
            onReading.accept(reading, probed.inodes());
        }
    }

    private boolean update(List<FromAgent.Pressure> now) {
        boolean changed = !kinds(now).equals(kinds(pressures));
        pressures = now;
        if (changed) {
            report();
        }
        return changed;
    }

    private void report() {
        if (pressures.isEmpty()) {
            LOG.info("resource pressure cleared");
            events.record("pressure-over");
        } else {
            String scarce = pressures.stream().map(FromAgent.Pressure::words).collect(Collectors.joining("; "));
            LOG.warn("resource pressure, so the master keeps new tasks away: {}", scarce);
            events.record("pressure", "reason", scarce);
        }
        master.accept(new FromAgent.Conditions(pressures));
    }

    private static List<FromAgent.Pressure.Kind> kinds(List<FromAgent.Pressure> pressures) {
        return pressures.stream().map(FromAgent.Pressure::kind).toList();
    }
}
