package io.slipway.pipeline.timeseries.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.Statement;
import io.slipway.pipeline.timeseries.model.StoreException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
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
        for (Iterator<Row> rows = rows(first); rows.hasNext(); ) {
            if (!reader.test(rows.next())) {
                return;
            }
        }
    }

    /** The rows of all pages. A page is fetched when the one before has been read. */
    Iterator<Row> rows(CompletableFuture<AsyncResultSet> first) {
        return new Iterator<>() {
            private AsyncResultSet page = StoreException.await(first);

            @Override
            public boolean hasNext() {
                while (page.remaining() == 0 && page.hasMorePages()) {
                    page = StoreException.await(nextPage(page));
                }
                return page.remaining() > 0;
            }

            @Override
            public Row next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return Objects.requireNonNull(page.one());
            }
        };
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
