package io.slipway.universe.postgresql;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Runs statements as the superuser, with {@code psql}.
 *
 * @param server the folder of that program
 * @param sockets the folder of this node's Unix sockets
 */
record Sql(Programs programs, Path server, Path sockets, String password) {
    /** Statements may contain passwords, so they are never logged. */
    private static final String OPTIONS =
            "-c log_statement=none -c log_min_error_statement=panic -c log_min_duration_statement=-1"
                    + " -c client_min_messages=error -c statement_timeout=120s -c search_path=pg_catalog"
                    + " -c default_transaction_read_only=off -c role=none";

    /** A recovery only knows that it has reached a time when it sees a later commit. Returns one row. */
    static final String COMMIT_NOW = "SET synchronous_commit = local; SELECT pg_current_xact_id();";

    /** Lists the databases that a {@code DROP DATABASE} has begun to delete. */
    static final String INVALID = "SELECT datname FROM pg_database WHERE datconnlimit = -2";

    /** Lists the databases that take no connections. */
    static final String CLOSED = INVALID + " OR NOT datallowconn";

    /** Returns the bytes of all databases. */
    static final String SIZE = "SELECT sum(pg_database_size(oid)) FROM pg_database";

    /** Returns the rows, with {@code |} between the columns. */
    List<String> at(String address, String statements) {
        int colon = address.lastIndexOf(':');
        return programs.run(
                        List.of(
                                server + "/psql",
                                "-XAtqw",
                                "-vON_ERROR_STOP=1",
                                "-vVERBOSITY=terse",
                                "-h",
                                address.substring(0, colon),
                                "-p",
                                address.substring(colon + 1),
                                "dbname=postgres user=postgres connect_timeout=10"
                                        + " keepalives_idle=5 keepalives_interval=2"),
                        Map.of("PGPASSWORD", password, "PGOPTIONS", OPTIONS, "PGCLIENTENCODING", "UTF8"),
                        statements)
                .lines()
                .toList();
    }

    List<String> atPrimary(ClusterState state, String statements) {
        return at(state.requirePrimary().address(), statements);
    }

    static String name(String identifier) {
        return '"' + identifier.replace("\"", "\"\"") + '"';
    }

    static String text(String value) {
        return "E'" + value.replace("\\", "\\\\").replace("'", "''") + "'";
    }

    /** Runs a statement unless a query, given from its {@code FROM} on, has a row. */
    static String unless(String found, String statement) {
        return "SELECT " + text(statement) + " WHERE NOT EXISTS (SELECT FROM " + found + ") \\gexec\n";
    }

    /** Goes on in another database. */
    static String connect(String database) {
        String quoted = "dbname='" + database.replace("\\", "\\\\").replace("'", "\\'") + "'";
        if (quoted.lines().count() > 1) {
            throw new IllegalArgumentException("the name of a database has a line break; rename it");
        }
        return "\\connect -reuse-previous=on " + name(quoted) + "\n";
    }
}
