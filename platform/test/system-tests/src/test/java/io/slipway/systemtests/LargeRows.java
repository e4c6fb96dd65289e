package io.slipway.systemtests;

import com.datastax.oss.driver.api.core.cql.Row;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** A Cassandra table with so much random data that a node can be killed while it copies the files. */
record LargeRows(QuorumClient client, String keyspace) {
    private static final int ROWS = 2000;
    private static final int BYTES = 64 * 1024;

    void write() {
        client.execute("CREATE KEYSPACE IF NOT EXISTS " + keyspace
                + " WITH replication = {'class':'NetworkTopologyStrategy','datacenter1':3}");
        client.execute("CREATE TABLE IF NOT EXISTS " + keyspace + ".rows (a int PRIMARY KEY, b blob)");
        for (int row = 0; row < ROWS; row++) {
            client.execute("INSERT INTO " + keyspace + ".rows (a, b) VALUES (?, ?)", row, value(row));
        }
    }

    /** The rows that are missing or have another value. */
    List<Integer> wrong() {
        return IntStream.range(0, ROWS).filter(row -> !isStored(row)).boxed().toList();
    }

    private boolean isStored(int row) {
        Row found = client.execute("SELECT b FROM " + keyspace + ".rows WHERE a = ?", row)
                .one();
        return found != null && value(row).equals(found.getByteBuffer(0));
    }

    private static ByteBuffer value(int row) {
        byte[] bytes = new byte[BYTES];
        new Random(row).nextBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }
}
