package io.slipway.pipeline.timeseries.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.Statement;
import io.slipway.pipeline.timeseries.model.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Runs statements in a keyspace, whose name they have as {@code %s}. Each is prepared at its first use, because a
 * keyspace only has the tables of its format. Errors are {@link StoreException}s. Thread-safe.
 */
final class Cql {
    private final CqlSession session;
    private final String keyspace;
    private final Map<String, CompletableFuture<PreparedStatement>> prepared = new ConcurrentHashMap<>();

    Cql(CqlSession session, String keyspace) {
        this.session = session;
        this.keyspace = keyspace;
    }

    /** Starts what {@code statement} makes of the prepared text. Never blocks. */
    CompletableFuture<AsyncResultSet> start(String cql, Function<PreparedStatement, Statement<?>> statement) {
        CompletableFuture<PreparedStatement> known = prepared.get(cql);
        if (known == null || known.isCompletedExceptionally()) {
            known = session.prepareAsync(cql.replace("%s", keyspace)).toCompletableFuture();
            prepared.put(cql, known);
        }
        return converted(known.thenCompose(ready -> session.executeAsync(statement.apply(ready))));
    }

    /** Runs a statement with values. */
    void run(String cql, Object... values) {
        StoreException.await(start(cql, statement -> statement.bind(values)));
    }

    /** All rows of a query with values. */
    List<Row> all(String cql, Object... values) {
        List<Row> rows = new ArrayList<>();
        forEach(start(cql, statement -> statement.bind(values)), rows::add);
        return rows;
    }

    /** The different texts in the only column of a query, without the empty one. */
    List<String> sortedTexts(String cql) {
        var texts = new TreeSet<String>();
        forEach(start(cql, PreparedStatement::bind), row -> {
            texts.add(Objects.requireNonNull(row.getString(0)));
            return true;
        });
        texts.remove("");
        return List.copyOf(texts);
    }

    /** Passes the rows of all pages until {@code reader} returns false. */
    void forEach(CompletableFuture<AsyncResultSet> first, Predicate<Row> reader) {
        for (AsyncResultSet page = StoreException.await(first); ; page = StoreException.await(nextPage(page))) {
            for (Row row : page.currentPage()) {
                if (!reader.test(row)) {
                    return;
                }
            }
            if (!page.hasMorePages()) {
                return;
            }
        }
    }

    CompletableFuture<AsyncResultSet> nextPage(AsyncResultSet page) {
        return converted(page.fetchNextPage().toCompletableFuture());
    }

    String keyspace() {
        return keyspace;
    }

    boolean hasTable(String table) {
        return !all("SELECT id FROM system_schema.tables WHERE keyspace_name = ? AND table_name = ?", keyspace, table)
                .isEmpty();
    }

    private <T> CompletableFuture<T> converted(CompletableFuture<T> result) {
        return result.exceptionally(error -> {
            throw Connection.failure("cannot use keyspace " + keyspace + " of Cassandra", error);
        });
    }
}
