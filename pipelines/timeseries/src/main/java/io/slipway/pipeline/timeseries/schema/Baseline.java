package io.slipway.pipeline.timeseries.schema;

import io.slipway.pipeline.timeseries.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.chunks.StorageFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives a keyspace that no migration has changed the tables of all migrations at once, in its final format.
 *
 * <p>What is left to do follows from the keyspace alone, so it can be interrupted anywhere. The format is written
 * first. The table {@code tags} comes last, because programs of all releases wait for it. Only then does Flyway's
 * history get a baseline, after which Flyway of any release has nothing to do.
 */
final class Baseline {
    /** That of the last script. */
    static final String VERSION = "5";

    /** They only create tables. */
    static final List<String> SCRIPTS =
            List.of("V1__points", "V2__rollups", "V3__sinks", "V4__layouts_and_ends", "V4_1__watch", "V5__chunks");

    private static final List<String> OF_ROWS = List.of("points", "series_ends", "series", "buckets");
    private static final Pattern TABLE = Pattern.compile("CREATE TABLE IF NOT EXISTS (\\w+)([^;]*);");
    private static final String HISTORY = "flyway_schema_history";
    private static final List<StorageFormat> FORMATS = List.of(StorageFormat.values());

    /** As Flyway would write it. The row of rank 2 can be a first migration that an earlier release has not ended. */
    private static final List<String> RECORD = List.of(
            "CREATE TABLE IF NOT EXISTS %s." + HISTORY + " (installed_rank int, version text, partition text,"
                    + " description text, type text, script text, checksum int, installed_by text,"
                    + " installed_on timestamp, execution_time int, success boolean,"
                    + " PRIMARY KEY (partition, installed_rank))",
            "CREATE INDEX IF NOT EXISTS " + HISTORY + "_s_idx ON %s." + HISTORY + " (success)",
            "BEGIN UNLOGGED BATCH DELETE FROM %s." + HISTORY + " WHERE partition = 'flyway' AND installed_rank > 1;"
                    + " INSERT INTO %s." + HISTORY + " (partition, installed_rank, version, description, type, script,"
                    + " installed_by, installed_on, execution_time, success) VALUES ('flyway', 1, '" + VERSION + "',"
                    + " '<< Flyway Baseline >>', 'BASELINE', '<< Flyway Baseline >>', '', toTimestamp(now()), 0, true);"
                    + " APPLY BATCH");

    private final Keyspace keyspace;
    private final Set<String> tables;

    /** Looks at the keyspace. The caller must have its lease. */
    Baseline(Keyspace keyspace) {
        this.keyspace = keyspace;
        tables = keyspace.tables();
    }

    /** Whether it has these tables or later ones. */
    boolean isReached() {
        return inHistory("version = '" + VERSION + "'");
    }

    /** Whether neither a migration nor a baseline has been completed. */
    boolean applies() {
        return !inHistory("version > '0'");
    }

    private boolean inHistory(String condition) {
        return tables.contains(HISTORY)
                && keyspace.finds("SELECT success FROM %s." + HISTORY + " WHERE partition = 'flyway' AND " + condition
                        + " AND success = true ALLOW FILTERING");
    }

    /** The statements that are left. Tables that have points, or that a program may be using, keep their format. */
    List<String> statements(StorageFormat wanted) {
        boolean unused = !tables.contains("tags") && OF_ROWS.stream().noneMatch(this::hasRows);
        boolean marked = tables.contains("storage")
                && keyspace.finds("SELECT format FROM %s.storage WHERE part = 0 AND format >= "
                        + FORMATS.indexOf(StorageFormat.CHUNKS) + " ALLOW FILTERING");
        boolean chunks = marked || (unused && wanted.hasChunks());
        Map<String, String> missing = definitions();
        missing.keySet().removeAll(tables);
        List<String> statements = new ArrayList<>();
        if (chunks) {
            OF_ROWS.forEach(missing::remove);
        }
        if (chunks && unused) {
            move("storage", missing, statements);
            int format = FORMATS.indexOf(wanted.hasChunks() ? wanted : StorageFormat.CHUNKS);
            statements.add(
                    "UPDATE %s.storage USING TIMESTAMP " + format + " SET format = " + format + " WHERE part = 0");
            OF_ROWS.stream()
                    .filter(tables::contains)
                    .forEach(name -> statements.add("DROP TABLE IF EXISTS %s." + name));
        }
        List.copyOf(missing.keySet()).stream()
                .filter(name -> !name.equals("tags"))
                .forEach(name -> move(name, missing, statements));
        move("tags", missing, statements);
        statements.addAll(RECORD);
        return statements;
    }

    private boolean hasRows(String table) {
        return tables.contains(table) && keyspace.finds("SELECT * FROM %s." + table + " LIMIT 1");
    }

    private static void move(String table, Map<String, String> missing, List<String> statements) {
        String cql = missing.remove(table);
        if (cql != null) {
            statements.add(cql);
        }
    }

    /** The statement for each table. */
    private static Map<String, String> definitions() {
        Map<String, String> definitions = new LinkedHashMap<>();
        for (String script : SCRIPTS) {
            try (InputStream in = Baseline.class.getResourceAsStream(script + ".sql")) {
                String text = new String(Objects.requireNonNull(in, script).readAllBytes(), StandardCharsets.UTF_8);
                for (Matcher table = TABLE.matcher(text); table.find(); ) {
                    definitions.put(table.group(1), "CREATE TABLE IF NOT EXISTS %s." + table.group(1) + table.group(2));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return definitions;
    }
}
