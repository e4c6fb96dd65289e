package io.slipway.universe.kafka.operation;

import io.slipway.universe.discovery.operation.NodeOperation;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Answers whether this node may stop, whether it has caught up, and whether another one may be replaced. */
final class RestartQuestions {
    private final KafkaAdmin admin;
    private final int node;
    private final BooleanSupplier served;

    /** @param served whether the broker of this process was ever registered */
    RestartQuestions(KafkaAdmin admin, int node, BooleanSupplier served) {
        this.admin = admin;
        this.node = node;
        this.served = served;
    }

    /** A broker that recovers its log after a start is waited for; one that served and hangs may be restarted. */
    String mayStop(Map<String, String> parameters, NodeOperation.Progress progress) throws InterruptedException {
        Set<Integer> pending = Arrays.stream(
                        parameters.getOrDefault("pending", "").split(","))
                .filter(id -> id.matches("[0-9]{1,6}"))
                .map(Integer::valueOf)
                .collect(Collectors.toSet());
        ClusterView cluster;
        try {
            cluster = admin.call(ClusterReader::read);
        } catch (KafkaAdmin.FailedException e) {
            if (served.getAsBoolean()) {
                return "the broker does not respond, so nobody misses it";
            }
            throw new IllegalStateException("the broker is still starting", e);
        }
        boolean allowUnavailable = "true".equals(parameters.get("allow_unavailable"));
        refuse(RestartGate.obstacle(cluster, node, pending, allowUnavailable));
        return "all replicas are in sync";
    }

    String inSync(Map<String, String> parameters, NodeOperation.Progress progress) throws InterruptedException {
        refuse(RestartGate.behind(admin.call(ClusterReader::read), node));
        return "in sync";
    }

    /** Whether the data of another node has copies on others. */
    String mayReplace(Map<String, String> parameters, NodeOperation.Progress progress) throws InterruptedException {
        String lost = parameters.getOrDefault("node", "");
        if (!lost.matches("[0-9]{1,6}")) {
            throw new IllegalStateException("the node is '" + lost + "', expected a number");
        }
        refuse(RestartGate.onlyCopies(admin.call(ClusterReader::read), Integer.parseInt(lost)));
        return "all its data has copies";
    }

    private static void refuse(Optional<String> obstacle) {
        obstacle.ifPresent(reason -> {
            throw new IllegalStateException(reason);
        });
    }
}
