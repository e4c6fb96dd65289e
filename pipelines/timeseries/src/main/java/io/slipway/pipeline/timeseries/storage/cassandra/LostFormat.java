package io.slipway.pipeline.timeseries.storage.cassandra;

import io.slipway.pipeline.timeseries.storage.tables.StorageFormat;
import java.util.List;
import java.util.Optional;

/**
 * Tells a keyspace that has lost the row with its format from one that never had it. That row is written before the
 * first chunk, and before the table {@code points} is dropped.
 */
final class LostFormat {
    private LostFormat() {}

    /** The problem with its remedy; empty if the row is there, or the keyspace is empty or has only rows of points. */
    static Optional<String> find(Cql cql) {
        if (!cql.hasTable("storage") || hasFormat(cql)) {
            return Optional.empty();
        }
        boolean converted = hasRows(cql, "chunk_manifests")
                || (!cql.hasTable("points") && (hasRows(cql, "flyway_schema_history") || hasRows(cql, "tags")));
        // A conversion may have begun meanwhile.
        return !converted || hasFormat(cql)
                ? Optional.empty()
                : Optional.of(("keyspace %1$s has lost the row with its format, and probably points, so it is not used."
                                + " Repair or restore Cassandra. To go on with what is left, run this CQL: UPDATE"
                                + " %1$s.storage USING TIMESTAMP %2$d SET format = %2$d WHERE part = 0")
                        .formatted(
                                cql.keyspace(), List.of(StorageFormat.values()).indexOf(StorageFormat.SHARED_LOG)));
    }

    private static boolean hasFormat(Cql cql) {
        return cql.all("SELECT format FROM %s.storage WHERE part = 0").stream().anyMatch(row -> !row.isNull(0));
    }

    private static boolean hasRows(Cql cql, String table) {
        return cql.hasTable(table)
                && !cql.all("SELECT * FROM %s." + table + " LIMIT 1").isEmpty();
    }
}
