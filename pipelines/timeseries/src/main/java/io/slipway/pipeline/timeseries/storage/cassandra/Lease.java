package io.slipway.pipeline.timeseries.storage.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.runtime.loop.Daemons;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The right to do some work on a keyspace. It is short and renewed in the background, so that the successor of a killed
 * holder hardly waits. Throws {@link StoreException}s. Thread-safe.
 */
public final class Lease implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Lease.class);
    private static final Duration MIGRATION_TERM = Duration.ofSeconds(20);
    private static final int RENEWALS_A_TERM = 5;

    private final Keyspace keyspace;
    private final String name;
    private final String holder;
    private final Duration term;
    private final ScheduledExecutorService renewals =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("lease"));
    private volatile boolean lost;

    private Lease(Keyspace keyspace, String name, String holder, Duration term) {
        this.keyspace = keyspace;
        this.name = name;
        this.holder = holder;
        this.term = term;
    }

    /** Acquires the right to change its tables; null if another holder has it. */
    public static @Nullable Lease acquire(Keyspace keyspace, String holder) {
        return acquire(keyspace, "schema", holder, MIGRATION_TERM);
    }

    /** The same for other work, whose name has no quotes. */
    public static @Nullable Lease acquire(Keyspace keyspace, String name, String holder, Duration term) {
        Row before = Objects.requireNonNull(keyspace.run("INSERT INTO %s.migrator (name, holder) VALUES ('" + name
                        + "', '" + holder + "') IF NOT EXISTS USING TTL " + term.toSeconds())
                .one());
        if (!before.getBoolean("[applied]") && !holder.equals(before.getString("holder"))) {
            return null;
        }
        var lease = new Lease(keyspace, name, holder, term);
        long pauseMs = term.toMillis() / RENEWALS_A_TERM;
        var unused = lease.renewals.scheduleWithFixedDelay(lease::tryToRenew, pauseMs, pauseMs, TimeUnit.MILLISECONDS);
        return lease;
    }

    /** Renews it now. Throws if it has run out, because another holder may have done the work meanwhile. */
    public synchronized void renew() {
        if (!keyspace.run("UPDATE %s.migrator USING TTL " + term.toSeconds() + " SET holder = '" + holder + "'"
                        + ifHeld())
                .wasApplied()) {
            lost = true;
            throw StoreException.retry(
                    "the lease on keyspace " + keyspace.address().keyspace() + " has run out");
        }
    }

    /** Whether a renewal has found that it had run out. */
    public boolean isLost() {
        return lost;
    }

    private String ifHeld() {
        return " WHERE name = '" + name + "' IF holder = '" + holder + "'";
    }

    private void tryToRenew() {
        try {
            renew();
        } catch (StoreException e) {
            if (!renewals.isShutdown()) {
                LOG.warn("cannot renew the lease: {}", e.getMessage());
            }
        }
    }

    /** Releases it, if the holder still has it. */
    @Override
    public void close() {
        renewals.shutdown();
        keyspace.run("DELETE FROM %s.migrator" + ifHeld());
    }
}
