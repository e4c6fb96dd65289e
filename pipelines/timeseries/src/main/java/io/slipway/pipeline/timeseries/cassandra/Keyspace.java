package io.slipway.pipeline.timeseries.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.slipway.pipeline.timeseries.core.StoreException;
import java.time.Duration;
import java.util.Objects;

/**
 * Creates the keyspace, and provides a lease on it so that only one migrator works at a time. Throws
 * {@link StoreException}s. Not thread-safe.
 */
public final class Keyspace implements AutoCloseable {
    /** The duration of a lease unless it is released. */
    public static final Duration LEASE = Duration.ofMinutes(5);

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final CqlSession session;
    private final StoreAddress address;

    private Keyspace(CqlSession session, StoreAddress address) {
        this.session = session;
        this.address = address;
    }

    /** Connects. The keyspace does not have to exist. */
    public static Keyspace open(StoreAddress address) {
        return new Keyspace(Connection.open(address), address);
    }

    /**
     * Creates the keyspace if it does not exist. An existing one keeps its replication.
     *
     * @param replicas copies of each row in the local data centre
     * @throws StoreException of kind {@code RETRY} if there are fewer nodes than replicas, because writes would fail
     */
    public void create(int replicas) {
        long nodes = session.getMetadata().getNodes().values().stream()
                .filter(node -> address.datacenter().equals(node.getDatacenter()))
                .count();
        boolean exists = session.getMetadata().getKeyspace(address.keyspace()).isPresent();
        if (!exists && nodes < replicas) {
            throw new StoreException(
                    StoreException.Kind.RETRY,
                    "keyspace " + address.keyspace() + " needs " + replicas + " nodes for its replicas, but"
                            + " Cassandra has only " + nodes + " in " + address.datacenter() + " yet",
                    new IllegalStateException("too few nodes"));
        }
        run("CREATE KEYSPACE IF NOT EXISTS " + address.keyspace()
                + " WITH replication = {'class': 'NetworkTopologyStrategy', '" + address.datacenter() + "': " + replicas
                + "}");
        run("CREATE TABLE IF NOT EXISTS " + address.keyspace() + ".migrator (name text PRIMARY KEY, holder text)");
    }

    /** Who uses a keyspace of this Cassandra, over the same connection. */
    public InstallationTable installations(String keyspace) {
        return new InstallationTable(session, keyspace);
    }

    /** Acquires the lease for {@code holder}. Returns false if another one has it. */
    public boolean lease(String holder) {
        try {
            var result = session.execute(statement("INSERT INTO " + address.keyspace()
                    + ".migrator (name, holder) VALUES ('schema', '" + holder + "') IF NOT EXISTS USING TTL "
                    + LEASE.toSeconds()));
            return result.wasApplied()
                    || Objects.equals(
                            holder, Objects.requireNonNull(result.one()).getString("holder"));
        } catch (RuntimeException e) {
            throw Connection.failure("cannot acquire the lease on keyspace " + address.keyspace(), e);
        }
    }

    /** Releases the lease if {@code holder} still has it. */
    public void release(String holder) {
        run("DELETE FROM " + address.keyspace() + ".migrator WHERE name = 'schema' IF holder = '" + holder + "'");
    }

    @Override
    public void close() {
        session.close();
    }

    private void run(String cql) {
        try {
            session.execute(statement(cql));
        } catch (RuntimeException e) {
            throw Connection.failure("cannot run " + cql, e);
        }
    }

    private static SimpleStatement statement(String cql) {
        return SimpleStatement.newInstance(cql).setTimeout(TIMEOUT).setIdempotent(false);
    }
}
