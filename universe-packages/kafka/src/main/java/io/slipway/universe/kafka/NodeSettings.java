package io.slipway.universe.kafka;

import io.slipway.universe.discovery.TaskSettings;
import io.slipway.universe.kafka.access.Listener;
import io.slipway.universe.kafka.quorum.QuorumNode;
import java.util.Map;

/**
 * The settings of a node, from its environment.
 *
 * @param appId the app it belongs to ({@code MARATHON_APP_ID})
 * @param index its number among the instances ({@code SLIPWAY_INSTANCE_INDEX}), also its Kafka node id
 * @param host its host name or address ({@code HOST})
 * @param brokerPort for clients ({@code PORT_BROKER})
 * @param controllerPort for the other nodes' metadata traffic ({@code PORT_CONTROLLER})
 * @param namedPort for clients that use the fixed names ({@code PORT_NAMED})
 * @param controllers how many nodes shall be controllers, which vote on metadata ({@code KAFKA_NODES}); an instance
 *     beyond them is a broker only
 * @param heapMb of its JVM ({@code KAFKA_HEAP_MB})
 * @param partitions the default number of partitions of a topic ({@code KAFKA_NUM_PARTITIONS})
 * @param retentionHours how long records are kept ({@code KAFKA_RETENTION_HOURS}); -1: forever
 * @param catchUpSeconds after this time a starting node counts as healthy even if it is not in sync
 *     ({@code KAFKA_CATCH_UP_SECONDS})
 * @param rack what defines a rack ({@code KAFKA_RACK}): {@code host} or {@code zone}
 * @param more the user's lines for {@code server.properties}, which override all others
 *     ({@code KAFKA_SERVER_PROPERTIES})
 */
record NodeSettings(
        String appId,
        int index,
        String host,
        int brokerPort,
        int controllerPort,
        int namedPort,
        int controllers,
        int heapMb,
        int partitions,
        int retentionHours,
        int catchUpSeconds,
        String rack,
        String more) {

    /** @throws io.slipway.runtime.config.ConfigException with all missing and invalid variables */
    static NodeSettings of(Map<String, String> environment) {
        TaskSettings task = new TaskSettings(environment);
        NodeSettings settings = new NodeSettings(
                task.required("MARATHON_APP_ID"),
                task.number("SLIPWAY_INSTANCE_INDEX", 0, 0, 9999),
                task.required("HOST"),
                task.port("BROKER"),
                task.port("CONTROLLER"),
                task.port("NAMED"),
                task.number("KAFKA_NODES", 1, 1, 9),
                task.number("KAFKA_HEAP_MB", 256, 64, 1 << 20),
                task.number("KAFKA_NUM_PARTITIONS", 4, 1, 10_000),
                task.number("KAFKA_RETENTION_HOURS", 168, -1, 1_000_000),
                task.number("KAFKA_CATCH_UP_SECONDS", 0, 0, 1_000_000),
                task.text("KAFKA_RACK", "host"),
                task.text("KAFKA_SERVER_PROPERTIES", ""));
        task.throwIfAny();
        return settings;
    }

    int port(Listener.Port port) {
        return switch (port) {
            case BROKER -> brokerPort;
            case NAMED -> namedPort;
            case CONTROLLER -> controllerPort;
        };
    }

    /** This node as the quorum sees it. */
    QuorumNode quorumNode() {
        return new QuorumNode(appId, index, host, controllerPort, controllers);
    }
}
