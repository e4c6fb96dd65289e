package io.slipway.vips.liveness;

import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Clock;
import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the backends of a node's virtual IPs each second, on a thread of its own. */
public final class BackendWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackendWatch.class);
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final CountDownLatch closed = new CountDownLatch(1);
    private final Clock clock;
    private final Gates gates;
    private final UsedNames used;
    private volatile Set<Target> dead = Set.of();

    /** Does nothing yet. */
    public BackendWatch(Clock clock, UsedNames used) {
        this.used = used;
        this.clock = clock;
        this.gates = new Gates(new Handshakes(clock)::with);
    }

    /**
     * @param changed called on its thread when {@link #dead} or a gate has changed
     * @param vanished called there when the gate of a backend has been silent for some seconds
     */
    public void start(Supplier<VipTable> table, Runnable changed, BiConsumer<Vip, Backend> vanished) {
        Daemons.start("vip-backends", () -> watch(table, changed, vanished));
    }

    private void watch(Supplier<VipTable> table, Runnable changed, BiConsumer<Vip, Backend> vanished) {
        Liveness liveness = new Liveness(new Handshakes(clock)::with);
        try {
            long next = clock.nanoTime();
            while (!closed.await(next - clock.nanoTime(), TimeUnit.NANOSECONDS)) {
                next = clock.nanoTime() + PERIOD_NANOS;
                try {
                    Set<Target> before = dead;
                    dead = liveness.round(table.get(), used::contains);
                    if ((gates.round(table.get()) || !dead.equals(before)) && closed.getCount() > 0) {
                        changed.run();
                    }
                    for (Vip vip : table.get().vips().values()) {
                        vip.backends().stream()
                                .filter(gates::hasJustVanished)
                                .forEach(one -> vanished.accept(vip, one));
                    }
                } catch (RuntimeException e) {
                    LOG.warn("cannot check the backends of virtual IPs; retrying: {}", e.toString());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The table in which no backend with a closed gate serves. Blocks while it asks new gates. */
    public VipTable throughGates(VipTable table) {
        return gates.applyTo(table);
    }

    /** The backends that do not answer. */
    public Set<Target> dead() {
        return dead;
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
