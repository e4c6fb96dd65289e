package io.slipway.universe.cassandra.backup;

import io.slipway.client.json.Json;
import io.slipway.universe.cassandra.beans.Cql;
import java.util.List;
import java.util.stream.Stream;

/**
 * A column that was dropped. Data files keep its values until they are compacted, and Cassandra only reads them if it
 * knows of the column and the time.
 *
 * @param type as in {@code ALTER TABLE ... ADD}, such as {@code text static}
 * @param droppedMs since the epoch; values up to then are hidden
 * @param addedAgain whether the table has a column of this name again
 */
public record DroppedColumn(
        String keyspace, String table, String name, String type, long droppedMs, boolean addedAgain) {

    boolean isOf(Definition part) {
        return part.kind().equals("table")
                && part.keyspace().equals(keyspace)
                && part.name().equals(table);
    }

    /** Records the drop in an empty table, and leaves its columns as they are. */
    List<Definition> statements() {
        String alter = "ALTER TABLE " + Cql.quoted(keyspace) + "." + Cql.quoted(table);
        String add = alter + " ADD " + Cql.quoted(name) + " " + type;
        String drop = alter + " DROP " + Cql.quoted(name) + " USING TIMESTAMP " + droppedMs * 1000;
        return (addedAgain ? Stream.of(drop, add) : Stream.of(add, drop))
                .map(cql -> new Definition(keyspace, "column", name, cql))
                .toList();
    }

    Json json() {
        return Json.object()
                .with("keyspace", keyspace)
                .with("table", table)
                .with("name", name)
                .with("type", type)
                .with("droppedMs", droppedMs)
                .with("addedAgain", addedAgain);
    }

    static DroppedColumn of(Json json) {
        return new DroppedColumn(
                json.get("keyspace").text(""),
                json.get("table").text(""),
                json.get("name").text(""),
                json.get("type").text(""),
                json.get("droppedMs").number(0),
                json.get("addedAgain").flag(false));
    }
}
