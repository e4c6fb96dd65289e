package io.slipway.pipeline.timeseries.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.connection.FrameTooLongException;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.servererrors.SyntaxError;
import com.datastax.oss.driver.api.core.type.codec.CodecNotFoundException;
import io.slipway.pipeline.timeseries.model.StoreException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CompletionException;

/** Opens sessions with the options of all programs, and converts the driver's errors. */
final class Connection {
    private Connection() {}

    /**
     * Opens a session.
     *
     * @throws StoreException of kind {@code RETRY} if no node can be reached
     */
    static CqlSession open(StoreAddress address) {
        var nodes = new ArrayList<InetSocketAddress>();
        for (InetSocketAddress node : address.contactPoints()) {
            var resolved = new InetSocketAddress(node.getHostString(), node.getPort());
            if (!resolved.isUnresolved()) {
                nodes.add(resolved);
            }
        }
        if (nodes.isEmpty()) {
            throw new StoreException(
                    StoreException.Kind.RETRY,
                    "cannot connect to Cassandra at " + address.nodes() + ": cannot resolve any of these names",
                    new java.net.UnknownHostException(address.nodes()));
        }
        // The package cassandra then refuses a restore: a compaction or a migration would take a half-loaded table for
        // all. Every backup of a pipeline has rows in this one.
        CqlSessionBuilder session =
                CqlSession.builder().withApplicationName("no-restore:" + address.keyspace() + ".flyway_schema_history");
        if (!address.password().isEmpty()) {
            session.withAuthCredentials(address.user(), address.password());
        }
        try {
            return session.addContactPoints(nodes)
                    .withLocalDatacenter(address.datacenter())
                    .withConfigLoader(options())
                    .build();
        } catch (RuntimeException e) {
            throw failure("cannot connect to Cassandra at " + address.nodes(), e);
        }
    }

    /** Converts an error of the driver. */
    static StoreException failure(String action, Throwable error) {
        Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        if (cause instanceof StoreException known) {
            return known;
        }
        boolean refused = cause instanceof SyntaxError
                || cause instanceof FrameTooLongException
                || cause instanceof CodecNotFoundException
                || cause instanceof IllegalArgumentException
                || (cause instanceof InvalidQueryException invalid && !schemaIsMissing(invalid));
        String message = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        return new StoreException(
                refused ? StoreException.Kind.REFUSED : StoreException.Kind.RETRY, action + ": " + message, cause);
    }

    /**
     * The tables do not exist yet or were dropped: not an error in the written data. The driver has no code for this.
     */
    private static boolean schemaIsMissing(InvalidQueryException error) {
        String message = String.valueOf(error.getMessage());
        return message.contains("unconfigured table")
                || message.contains("does not exist")
                || message.contains("eyspace");
    }

    private static DriverConfigLoader options() {
        return DriverConfigLoader.programmaticBuilder()
                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofSeconds(15))
                .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, Duration.ofSeconds(10))
                .withDuration(DefaultDriverOption.CONNECTION_SET_KEYSPACE_TIMEOUT, Duration.ofSeconds(10))
                .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, Duration.ofSeconds(10))
                .withDuration(DefaultDriverOption.RECONNECTION_BASE_DELAY, Duration.ofMillis(500))
                .withDuration(DefaultDriverOption.RECONNECTION_MAX_DELAY, Duration.ofSeconds(10))
                .withString(DefaultDriverOption.REQUEST_CONSISTENCY, "LOCAL_QUORUM")
                .withBoolean(DefaultDriverOption.REQUEST_DEFAULT_IDEMPOTENCE, true)
                .withBoolean(DefaultDriverOption.REQUEST_WARN_IF_SET_KEYSPACE, false)
                .withBoolean(DefaultDriverOption.REQUEST_LOG_WARNINGS, false)
                .withBoolean(DefaultDriverOption.NETTY_DAEMON, true)
                // Requests write metrics, and metrics their parts, side by side: the surplus waits here.
                .withString(DefaultDriverOption.REQUEST_THROTTLER_CLASS, "ConcurrencyLimitingRequestThrottler")
                .withInt(DefaultDriverOption.REQUEST_THROTTLER_MAX_CONCURRENT_REQUESTS, 900)
                .withInt(DefaultDriverOption.REQUEST_THROTTLER_MAX_QUEUE_SIZE, 20_000)
                .build();
    }
}
