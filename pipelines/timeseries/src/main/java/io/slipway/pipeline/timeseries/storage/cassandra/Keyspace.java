package io.slipway.pipeline.timeseries.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.slipway.pipeline.timeseries.model.StoreException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A connection for a keyspace, which can create it and its tables. Throws {@link StoreException}s. Thread-safe. */
public final class Keyspace implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String OWN_TABLES = "migrator|installations|flyway_schema_history|points|buckets|series|tags"
            + "|series_ends|metrics|storage|closed_letters|sink_(reports|warnings)|rollup_(runs|days|cells|hot_spots)"
            + "|chunk_(log|manifests|blocks)|shared_log";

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
        if (nodes < replicas
                && !finds("SELECT keyspace_name FROM system_schema.keyspaces WHERE keyspace_name = '%s'")) {
            throw new StoreException(
                    StoreException.Kind.RETRY,
                    "keyspace " + address.keyspace() + " needs " + replicas + " nodes for its replicas, but"
                            + " Cassandra has only " + nodes + " in " + address.datacenter() + " yet",
                    new IllegalStateException("too few nodes"));
        }
        change(List.of(
                "CREATE KEYSPACE IF NOT EXISTS %s WITH replication = {'class': 'NetworkTopologyStrategy', '"
                        + address.datacenter() + "': " + replicas + "}",
                "CREATE TABLE IF NOT EXISTS %s.migrator (name text PRIMARY KEY, holder text)"));
    }

    /** Asks the package cassandra to give the keyspace a replica for each node, up to three. It must exist. */
    public void followNodes() {
        String comment = "comment = 'replicas follow the nodes'";
        if (!finds("SELECT comment FROM system_schema.tables WHERE keyspace_name = '%s' AND " + comment
                + " ALLOW FILTERING")) {
            change(List.of("ALTER TABLE %s.migrator WITH " + comment));
        }
    }

    /** Its tables that users have created. */
    public List<String> foreignTables() {
        return tables().stream()
                .filter(table -> !table.matches(OWN_TABLES))
                .sorted()
                .toList();
    }

    /** Deletes it, or only the pipeline's tables if it has others. The table of its installations goes last. */
    public void drop() {
        List<String> own = tables().stream()
                .filter(table -> table.matches(OWN_TABLES))
                .sorted(Comparator.comparing("installations"::equals))
                .toList();
        // Otherwise Cassandra keeps the files of each dropped table for ever.
        change(own.stream()
                .map(table -> "ALTER TABLE %s." + table + " WITH allow_auto_snapshot = false")
                .toList());
        change(
                foreignTables().isEmpty()
                        ? List.of("DROP KEYSPACE IF EXISTS %s")
                        : own.stream()
                                .map(table -> "DROP TABLE IF EXISTS %s." + table)
                                .toList());
    }

    /** What it has lost of itself, so that no program may use it; empty if nothing is known. */
    public Optional<String> damage() {
        return LostFormat.find(new Cql(session, address.keyspace()));
    }

    /** Who uses a keyspace of this Cassandra, over the same connection. */
    public InstallationTable installations(String keyspace) {
        return new InstallationTable(session, keyspace);
    }

    /** Who uses this keyspace. */
    public InstallationTable installations() {
        return installations(address.keyspace());
    }

    public StoreAddress address() {
        return address;
    }

    /** The names of its tables. */
    public Set<String> tables() {
        return run("SELECT table_name FROM system_schema.tables WHERE keyspace_name = '%s'").all().stream()
                .map(row -> Objects.requireNonNull(row.getString(0)))
                .collect(Collectors.toSet());
    }

    /** Whether a query finds anything. It has the name of the keyspace as {@code %s}. */
    private boolean finds(String cql) {
        return run(cql).one() != null;
    }

    /** Runs statements, which have the name of the keyspace as {@code %s}. */
    void change(List<String> statements) {
        // Otherwise the driver waits a second after each change of a table, and then reads all tables of all keyspaces.
        session.setSchemaMetadataEnabled(false);
        try {
            statements.forEach(this::run);
        } finally {
            session.setSchemaMetadataEnabled(null);
        }
    }

    CqlSession session() {
        return session;
    }

    @Override
    public void close() {
        session.close();
    }

    ResultSet run(String cql) {
        String named = cql.replace("%s", address.keyspace());
        try {
            return session.execute(statement(named));
        } catch (RuntimeException e) {
            throw Connection.failure("cannot run " + named, e);
        }
    }

    private static SimpleStatement statement(String cql) {
        return SimpleStatement.newInstance(cql).setTimeout(TIMEOUT).setIdempotent(false);
    }
}
