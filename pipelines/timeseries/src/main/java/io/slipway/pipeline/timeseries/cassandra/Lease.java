package io.slipway.pipeline.timeseries.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import io.slipway.pipeline.timeseries.core.StoreException;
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
 * The right to change the tables of a keyspace. It is short and renewed in the background, so that the successor of a
 * killed holder hardly waits. Throws {@link StoreException}s. Thread-safe.
 */
public final class Lease implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Lease.class);
    private static final Duration DURATION = Duration.ofSeconds(20);
    private static final Duration RENEWAL = Duration.ofSeconds(4);

    private final Keyspace keyspace;
    private final String holder;
    private final ScheduledExecutorService renewals =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("lease"));

    private Lease(Keyspace keyspace, String holder) {
        this.keyspace = keyspace;
        this.holder = holder;
    }

    /** Acquires it; null if another holder has it. */
    public static @Nullable Lease acquire(Keyspace keyspace, String holder) {
        Row before = Objects.requireNonNull(keyspace.run("INSERT INTO %s.migrator (name, holder) VALUES ('schema', '"
                        + holder + "') IF NOT EXISTS USING TTL " + DURATION.toSeconds())
                .one());
        if (!before.getBoolean("[applied]") && !holder.equals(before.getString("holder"))) {
            return null;
        }
        var lease = new Lease(keyspace, holder);
        var unused = lease.renewals.scheduleWithFixedDelay(
                lease::tryToRenew, RENEWAL.toSeconds(), RENEWAL.toSeconds(), TimeUnit.SECONDS);
        return lease;
    }

    /** Renews it now. Throws if it has run out, because another holder may have changed the tables meanwhile. */
    public synchronized void renew() {
        if (!keyspace.run("UPDATE %s.migrator USING TTL " + DURATION.toSeconds() + " SET holder = '" + holder
                        + "' WHERE name = 'schema' IF holder = '" + holder + "'")
                .wasApplied()) {
            throw StoreException.retry(
                    "the lease on keyspace " + keyspace.address().keyspace() + " has run out");
        }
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
        keyspace.run("DELETE FROM %s.migrator WHERE name = 'schema' IF holder = '" + holder + "'");
    }
}
