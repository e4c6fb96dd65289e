package io.slipway.universe.kafka;

import io.slipway.client.json.Json;
import io.slipway.runtime.time.Clock;
import io.slipway.universe.kafka.access.BrokerConnection;
import io.slipway.universe.kafka.operation.KafkaOperations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;

/**
 * Checks a broker as a client would: it must respond and be registered in the cluster. After a start its replicas must
 * also be in sync, and a controller must be in the quorum, because an update stops the next node as soon as this one is
 * healthy. A later lag does not count, so
 * that no broker is restarted for being slow. Reuses its connection. Not thread-safe.
 */
final class BrokerProbe implements Supplier<Optional<String>> {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final BrokerConnection broker;
    private final int nodeId;
    private final Duration catchUp;
    private final Supplier<Optional<String>> quorum;
    private final Clock clock;
    private final long startNanos;
    private volatile boolean served;
    private volatile boolean caughtUp;
    private @Nullable Admin admin;

    /**
     * @param catchUp after this time it counts as healthy even if it is not in sync
     * @param quorum why the node has not joined the metadata quorum yet
     */
    BrokerProbe(BrokerConnection broker, int nodeId, Duration catchUp, Supplier<Optional<String>> quorum, Clock clock) {
        this.broker = broker;
        this.nodeId = nodeId;
        this.catchUp = catchUp;
        this.quorum = quorum;
        this.clock = clock;
        this.startNanos = clock.nanoTime();
    }

    @Override
    public Optional<String> get() {
        if (!served && !KafkaOperations.isListening(broker.address())) {
            return Optional.of(
                    "the broker is starting"); // at once, since other nodes wait for an answer of this thread
        }
        try {
            Admin client = admin == null ? connect() : admin;
            admin = client;
            boolean registered =
                    client.describeCluster().nodes().get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).stream()
                            .anyMatch(node -> node.id() == nodeId);
            if (!registered) {
                return Optional.of("node " + nodeId + " is not registered in the cluster");
            }
            served = true;
            if (caughtUp || clock.nanoTime() - startNanos > catchUp.toNanos()) {
                caughtUp = true;
                return Optional.empty();
            }
            long outOfSync = outOfSync(client);
            Optional<String> missing = outOfSync > 0
                    ? Optional.of("node " + nodeId + " is not in sync yet for " + outOfSync + " of its partitions")
                    : quorum.get();
            caughtUp = missing.isEmpty();
            return missing;
        } catch (TimeoutException | ExecutionException | KafkaException e) {
            close();
            Throwable cause = e instanceof ExecutionException && e.getCause() != null ? e.getCause() : e;
            return Optional.of("the broker at " + broker + " does not respond: " + cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        }
    }

    /** Whether the broker was registered at any check. Thread-safe. */
    boolean hasServed() {
        return served;
    }

    /** Whether the node has passed any check. Thread-safe. */
    boolean hasCaughtUp() {
        return caughtUp;
    }

    /** The number of partitions whose replica here is not in sync. */
    private long outOfSync(Admin client) throws ExecutionException, InterruptedException, TimeoutException {
        Set<String> names = client.listTopics(new ListTopicsOptions().listInternal(true))
                .names()
                .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        return client
                .describeTopics(names)
                .allTopicNames()
                .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .values()
                .stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition ->
                        partition.leader() != null && !partition.leader().isEmpty())
                .filter(partition -> partition.replicas().stream().anyMatch(this::isSelf)
                        && partition.isr().stream().noneMatch(this::isSelf))
                .count();
    }

    private boolean isSelf(Node node) {
        return node.id() == nodeId;
    }

    /**
     * The topics of clients, as {@code {"topics":["orders"]}}.
     *
     * @throws IllegalStateException if the broker does not respond
     */
    String contents() {
        try {
            Admin client = admin == null ? connect() : admin;
            admin = client;
            List<Json> topics = client.listTopics().names().get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).stream()
                    .sorted()
                    .map(Json::of)
                    .toList();
            return Json.object().with("topics", Json.array(topics)).toString();
        } catch (TimeoutException | ExecutionException | KafkaException e) {
            close();
            throw new IllegalStateException("cannot list the topics of the broker at " + broker + ": " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private Admin connect() {
        return broker.admin("slipway-health", Math.toIntExact(TIMEOUT.toMillis()));
    }

    private void close() {
        if (admin != null) {
            admin.close(Duration.ZERO);
            admin = null;
        }
    }
}
