package io.slipway.endpoints;

import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.VipLabel;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A task that proxies are asked to report on.
 *
 * @param kinds the proxies that may lead to it
 * @param weight the weight that it should have; 0 for no requests
 */
public record Watch(String task, Set<ProxyKind> kinds, int weight, Purpose purpose) {
    /** What the reports are needed for. */
    public enum Purpose {
        /** It is stopped when no proxy uses it any more. */
        DRAIN,
        /** A release waits for its weight, and compares its requests with those of others. */
        RELEASE,
        /** Only its requests are counted. */
        COUNT
    }

    /** Copies the set. */
    public Watch {
        kinds = Set.copyOf(kinds);
    }

    /** For all tasks of an app that get requests or stand by. */
    public static List<Watch> all(AppEndpoints app, Purpose purpose) {
        return app.versions().stream()
                .flatMap(version -> all(version, purpose).stream())
                .toList();
    }

    private static List<Watch> all(AppEndpoints.Version version, Purpose purpose) {
        Set<ProxyKind> kinds = ProxyKind.leadingTo(version.app());
        return version.endpoints().stream()
                .filter(one -> one.state() == Endpoint.State.READY || one.state() == Endpoint.State.STANDBY)
                .flatMap(one -> {
                    Watch whole = new Watch(
                            one.taskId(), kinds, one.state() == Endpoint.State.READY ? one.weight() : 0, purpose);
                    return version.app() instanceof PodDefinition pod ? whole.inPod(pod, one) : Stream.of(whole);
                })
                .toList();
    }

    /** A virtual IP knows an instance of a pod by the task of the container that has its port. */
    private Stream<Watch> inPod(PodDefinition pod, Endpoint instance) {
        Set<ProxyKind> others = new HashSet<>(kinds);
        if (ProxyKind.of(pod).contains(ProxyKind.VIP)) {
            others.remove(ProxyKind.VIP);
        }
        Stream<Watch> behindVips = pod.containers().stream()
                .filter(container -> container.endpoints().stream()
                        .anyMatch(port -> !VipLabel.of(pod, port.request(pod.usesHostNetwork()))
                                .isEmpty()))
                .flatMap(container -> Stream.ofNullable(instance.containers().get(container.name())))
                .map(own -> new Watch(own, Set.of(ProxyKind.VIP), weight, purpose));
        return Stream.concat(Stream.of(new Watch(task, others, weight, purpose)), behindVips);
    }
}
