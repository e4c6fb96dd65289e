package io.slipway.pipeline.batch;

import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.storage.cassandra.PointStore;
import io.slipway.pipeline.timeseries.storage.cassandra.StoreAddress;
import io.slipway.runtime.loop.Daemons;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The store in Cassandra. Connecting takes longer than most tasks, so those of a process share one connection. */
record CassandraAccess(StoreAddress address) implements StoreAccess {
    /** Static, because Spark gives tasks nothing else that outlives them. */
    private static final Shared<StoreAddress, PointStore> OPEN = new Shared<>(
            PointStore::open,
            PointStore::close,
            CompletableFuture.delayedExecutor(5, TimeUnit.MINUTES, work -> Daemons.start("timeseries-close", work)));

    @Override
    public <T> T use(Function<Store, T> work) {
        try {
            return OPEN.use(address, work);
        } catch (StoreException e) {
            throw explained(e);
        }
    }

    /** Adds the fix to a failed login. */
    static StoreException explained(StoreException failure) {
        return String.valueOf(failure.getMessage()).contains("AuthenticationException")
                ? new StoreException(
                        failure.kind(),
                        "Cassandra's password is missing or wrong. Name its secret in the option cassandra.password"
                                + " of the package spark-connect, or as CASSANDRA_PASSWORD in drivers.secrets of the"
                                + " package spark: " + failure.getMessage(),
                        failure)
                : failure;
    }
}
