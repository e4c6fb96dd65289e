package io.slipway.pipeline.timeseries.storage.cassandra;

import org.jspecify.annotations.Nullable;

/**
 * The one connection of a program, which it keeps while it waits for its keyspace and afterwards. Not thread-safe.
 */
public final class Cassandra implements AutoCloseable {
    private @Nullable Keyspace open;

    /**
     * Connects, unless that is done. A connection names its keyspace to Cassandra, so another address replaces it. The
     * caller must not close the result.
     *
     * @throws io.slipway.pipeline.timeseries.model.StoreException if no node responds
     */
    public Keyspace keyspace(StoreAddress address) {
        Keyspace keyspace = open;
        if (keyspace == null || !keyspace.address().equals(address)) {
            close();
            keyspace = Keyspace.open(address);
            open = keyspace;
        }
        return keyspace;
    }

    @Override
    public void close() {
        if (open != null) {
            open.close();
            open = null;
        }
    }
}
