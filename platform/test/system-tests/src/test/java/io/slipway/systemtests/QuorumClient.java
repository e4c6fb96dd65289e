package io.slipway.systemtests;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes rows to Cassandra and reads earlier ones, all at {@code QUORUM}, until it is stopped. Repeats what fails, as
 * clients do, and counts as a failure only what still fails after half a minute.
 */
final class QuorumClient implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(2);

    private final CqlSession session;
    private final Thread thread = new Thread(this::work, "quorum-client");
    private final List<String> failures = Collections.synchronizedList(new ArrayList<>());
    private final Random random = new Random(5);
    private volatile int written;
    private final AtomicInteger repeated = new AtomicInteger();
    private volatile boolean stopped;

    /** Creates a table with three copies. */
    QuorumClient(List<InetSocketAddress> nodes) {
        this(nodes, 3);
    }

    QuorumClient(List<InetSocketAddress> nodes, int copies) {
        session = CqlSession.builder()
                .addContactPoints(nodes)
                .withLocalDatacenter("datacenter1")
                .withConfigLoader(DriverConfigLoader.programmaticBuilder()
                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofSeconds(20))
                        .withBoolean(DefaultDriverOption.REQUEST_DEFAULT_IDEMPOTENCE, true)
                        .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, Duration.ofSeconds(20))
                        .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, Duration.ofSeconds(20))
                        .withDuration(DefaultDriverOption.RECONNECTION_MAX_DELAY, Duration.ofSeconds(5))
                        .build())
                .build();
        session.execute("CREATE KEYSPACE load WITH replication = {'class':'NetworkTopologyStrategy','datacenter1':"
                + copies + "}");
        session.execute("CREATE TABLE load.rows (a int PRIMARY KEY, b int)");
    }

    void start() {
        thread.start();
    }

    /** How many rows were acknowledged. */
    int written() {
        return written;
    }

    /** What failed for longer than a client waits, and rows that were not found while it ran. */
    List<String> failures() {
        return List.copyOf(failures);
    }

    String summary() {
        return written + " rows, " + repeated + " statements repeated, " + failures.size() + " failed";
    }

    private void work() {
        while (!stopped) {
            int next = written;
            if (repeat("INSERT INTO load.rows (a, b) VALUES (?, ?)", next, value(next)) != null) {
                written = next + 1;
            }
            int earlier = random.nextInt(next + 1);
            ResultSet found = earlier < written ? repeat("SELECT b FROM load.rows WHERE a = ?", earlier) : null;
            Row row = found == null ? null : found.one();
            if (found != null && (row == null || row.getInt(0) != value(earlier))) {
                failures.add("row " + earlier + " of " + written + " was " + row);
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private static int value(int row) {
        return row * 31 + 7;
    }

    /** Runs another statement, which must succeed. */
    ResultSet execute(String statement, Object... values) {
        return Objects.requireNonNull(repeat(statement, values), failures::toString);
    }

    /** The result, or null if it failed all the time. */
    private ResultSet repeat(String statement, Object... values) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                return session.execute(SimpleStatement.newInstance(statement, values)
                        .setConsistencyLevel(DefaultConsistencyLevel.QUORUM));
            } catch (DriverException e) {
                repeated.incrementAndGet();
                if (System.nanoTime() > end) {
                    failures.add(statement + " " + List.of(values) + ": " + e);
                    return null;
                }
                LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
            }
        }
    }

    /** Stops writing, and returns the acknowledged rows that a read at {@code QUORUM} does not find. */
    Set<Integer> stopAndFindMissing() throws InterruptedException {
        stopped = true;
        thread.join();
        Set<Integer> missing = new TreeSet<>();
        for (int row = 0; row < written; row++) {
            missing.add(row);
        }
        for (Row row : session.execute(SimpleStatement.newInstance("SELECT a, b FROM load.rows")
                .setConsistencyLevel(DefaultConsistencyLevel.QUORUM))) {
            if (row.getInt(1) == value(row.getInt(0))) {
                missing.remove(row.getInt(0));
            }
        }
        return missing;
    }

    @Override
    public void close() {
        stopped = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        session.close();
    }
}
