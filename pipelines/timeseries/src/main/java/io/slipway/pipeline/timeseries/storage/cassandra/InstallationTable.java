package io.slipway.pipeline.timeseries.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.slipway.pipeline.timeseries.model.Findings;
import io.slipway.pipeline.timeseries.model.Installation;
import io.slipway.pipeline.timeseries.model.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Who uses a keyspace. Rows stay after an uninstall, as the points do. The table is no migration, because it is
 * written before the first one. Throws {@link StoreException}s. Thread-safe.
 */
public final class InstallationTable {
    private static final String NAME = "installations";

    private final CqlSession session;
    private final String keyspace;
    private final String table;

    InstallationTable(CqlSession session, String keyspace) {
        this.session = session;
        this.keyspace = keyspace;
        table = keyspace + "." + NAME;
    }

    /** Creates it if it is missing. The caller must have the lease of the keyspace. */
    public void create() {
        run("CREATE TABLE IF NOT EXISTS " + table + " (part int, name text, topics set<text>, retention text,"
                + " separate boolean STATIC, PRIMARY KEY (part, name))");
    }

    /** Whether the keyspace exists and can have points. */
    public boolean isMigrated() {
        return has("tags");
    }

    /** Records that the keyspace is created by a definition that keeps installations apart. */
    public void markSeparate() {
        run("UPDATE " + table + " SET separate = true WHERE part = 0");
    }

    /** Whether it has been {@linkplain #markSeparate marked}. */
    public boolean isSeparate() {
        return rows().stream().anyMatch(row -> row.getBoolean("separate"));
    }

    /** Adds an installation, or replaces its rules and adds to its topics. */
    public void add(Installation installation) {
        run(
                "UPDATE " + table + " SET topics = topics + ?, retention = ? WHERE part = 0 AND name = ?",
                installation.topics(),
                installation.retention(),
                installation.name());
    }

    /** All installations; empty if the keyspace or the table does not exist. */
    public List<Installation> all() {
        return rows().stream()
                .filter(row -> !row.isNull("name"))
                .map(row -> new Installation(
                        Objects.requireNonNull(row.getString("name")),
                        Objects.requireNonNull(row.getSet("topics", String.class)),
                        Objects.requireNonNullElse(row.getString("retention"), "")))
                .toList();
    }

    /** Whether an installation of this name is recorded. */
    public boolean contains(String name) {
        return all().stream().anyMatch(one -> one.name().equals(name));
    }

    /**
     * The rules that an installation has last accepted. They are in a partition of their own,
     * because others write those of {@link #all} from its definition.
     *
     * @param id tells the installation from an earlier one with its name
     */
    public record Accepted(String id, String retention) {}

    /** Empty if it has recorded none. */
    public Optional<Accepted> accepted(String name) {
        return run("SELECT * FROM " + table + " WHERE part = 1 AND name = ?", name).stream()
                .findFirst()
                .map(row -> new Accepted(
                        String.join("", Objects.requireNonNull(row.getSet("topics", String.class))),
                        Objects.requireNonNullElse(row.getString("retention"), "")));
    }

    /** Replaces what it has recorded. The id is in the column {@code topics}. */
    public void accept(String name, Accepted rules) {
        run(
                "UPDATE " + table + " SET topics = ?, retention = ? WHERE part = 1 AND name = ?",
                Set.of(rules.id()),
                rules.retention(),
                name);
    }

    /** Replaces what the keeper of an installation has found. The warnings are in the column {@code topics}. */
    public void report(String name, Findings findings) {
        run(
                "UPDATE " + table + " SET topics = ?, retention = ? WHERE part = 2 AND name = ?",
                Set.copyOf(findings.warnings()),
                findings.loss().orElse(""),
                name);
    }

    /** Those of the last {@link #report}. */
    public Findings findings(String name) {
        return run("SELECT * FROM " + table + " WHERE part = 2 AND name = ?", name).stream()
                .findFirst()
                .map(row -> new Findings(
                        Optional.ofNullable(row.getString("retention")).filter(loss -> !loss.isEmpty()),
                        List.copyOf(Objects.requireNonNull(row.getSet("topics", String.class)))))
                .orElse(Findings.NONE);
    }

    private List<Row> rows() {
        return has(NAME) ? run("SELECT * FROM " + table + " WHERE part = 0") : List.of();
    }

    private boolean has(String name) {
        return !run("SELECT id FROM system_schema.tables WHERE keyspace_name = ? AND table_name = ?", keyspace, name)
                .isEmpty();
    }

    private List<Row> run(String cql, Object... values) {
        try {
            return session.execute(SimpleStatement.newInstance(cql, values).setTimeout(Duration.ofMinutes(1)))
                    .all();
        } catch (RuntimeException e) {
            throw Connection.failure("cannot use the table " + table, e);
        }
    }
}
