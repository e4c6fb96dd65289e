package io.slipway.universe.cassandra.backup;

import java.nio.file.Path;
import java.util.List;

/** The Cassandra whose data is backed up or restored. All methods throw {@link IllegalStateException} if it fails. */
public interface Database {
    /** A data file of a snapshot. */
    record LocalFile(String keyspace, String table, Path path) {}

    /** Its version, such as {@code 5.0.9}. */
    String version();

    /** The id of this node. */
    String hostId();

    /** All nodes. */
    List<Member> members();

    /** Keyspaces that clients have created. */
    List<String> keyspaces();

    /** All parts of a keyspace, in the order in which they can be created. */
    List<Definition> schema(String keyspace);

    /** The columns that were dropped from the tables of a keyspace. */
    List<DroppedColumn> droppedColumns(String keyspace);

    /** Creates a part of the schema. */
    void create(Definition definition);

    /** Waits until all nodes have the same schema. */
    void awaitSchema() throws InterruptedException;

    /** Whether a table has no rows. */
    boolean isEmpty(String keyspace, String table);

    /** The addresses of the clients of this node that have this application name. */
    List<String> clients(String applicationName);

    /** Takes a snapshot, replacing one of the same name, and returns its files. */
    List<LocalFile> snapshot(String name, List<String> keyspaces);

    /** Deletes a snapshot. */
    void clearSnapshot(String name);

    /** Adds data files to this node. {@code folder} is {@code .../keyspace/table}. */
    void load(String keyspace, String table, Path folder);

    /** Sends the rows of data files to the nodes that own them, this one included. Parameters as in {@link #load}. */
    void stream(String keyspace, String table, Path folder);
}
