package io.slipway.pipeline.timeseries.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the warnings about sinks, how far sinks have read, and which dead letters are closed. Throws
 * {@code StoreException}s. Thread-safe.
 */
public final class WatchTables {
    private final CqlSession session;
    private final String keyspace;

    WatchTables(CqlSession session, String keyspace) {
        this.session = session;
        this.keyspace = keyspace;
    }

    /** Replaces the warnings about the sinks of a topic. They last for a minute. */
    public void warn(String topic, String group, List<String> warnings) {
        execute(
                "INSERT INTO " + keyspace + ".sink_warnings (topic, consumer_group, warnings) VALUES (?, ?, ?)",
                topic,
                group,
                warnings);
    }

    /** None in a keyspace that has not been migrated yet. */
    List<String> warnings() {
        try {
            return session.execute("SELECT warnings FROM " + keyspace + ".sink_warnings").all().stream()
                    .flatMap(row -> Objects.requireNonNull(row.getList(0, String.class)).stream())
                    .toList();
        } catch (InvalidQueryException e) {
            return List.of();
        } catch (RuntimeException e) {
            throw Connection.failure("cannot read the warnings about sinks", e);
        }
    }

    /** By partition, the offset of the first open letter. A topic that is created again has another id. */
    public Map<Integer, Long> closedLetters(String topicId) {
        return execute("SELECT part, next_offset FROM " + keyspace + ".closed_letters WHERE topic_id = ?", topicId)
                .stream()
                .collect(Collectors.toMap(row -> row.getInt(0), row -> row.getLong(1)));
    }

    /** Closes the letters before an offset. That is also the time of the cell, so the highest one stays. */
    public void closeLetters(String topicId, int partition, long nextOffset) {
        execute(
                "UPDATE " + keyspace + ".closed_letters USING TIMESTAMP ? SET next_offset = ?"
                        + " WHERE topic_id = ? AND part = ?",
                nextOffset,
                nextOffset,
                topicId,
                partition);
    }

    /** By partition, the offsets that sinks have saved under a key. */
    public Map<Integer, Long> offsets(String key) {
        return closedLetters(key);
    }

    /** Replaces those of some partitions. They share the table of closed letters, so a key needs a colon. */
    public void saveOffsets(String key, Map<Integer, Long> offsets) {
        if (!offsets.isEmpty()) {
            String insert =
                    "INSERT INTO " + keyspace + ".closed_letters (topic_id, part, next_offset) VALUES (?, ?, ?);";
            execute(
                    "BEGIN UNLOGGED BATCH " + insert.repeat(offsets.size()) + " APPLY BATCH",
                    offsets.entrySet().stream()
                            .flatMap(one -> Stream.of(key, one.getKey(), one.getValue()))
                            .toArray());
        }
    }

    private List<Row> execute(String query, Object... values) {
        try {
            return session.execute(SimpleStatement.newInstance(query, values)).all();
        } catch (RuntimeException e) {
            throw Connection.failure("cannot use the tables for warnings and letters", e);
        }
    }
}
