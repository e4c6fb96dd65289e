package io.slipway.marathonapi;

import io.slipway.runtime.codes.Warning;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds labels of a pod that ask for requests from outside, and do not get any. */
public final class PodLabels {
    private PodLabels() {}

    /** A warning for each mistake. */
    public static List<Warning> warnings(PodDefinition pod) {
        List<String> warnings = new ArrayList<>();
        for (PodContainer container : pod.containers()) {
            Stream.concat(
                            Stream.of(container.labels()),
                            container.endpoints().stream().map(PodContainer.Endpoint::labels))
                    .flatMap(labels -> labels.keySet().stream())
                    .filter(name -> name.startsWith(AppDefinition.BALANCER_LABELS) || name.startsWith("DCOS_SERVICE_"))
                    .findFirst()
                    .ifPresent(name -> warnings.add("the label " + name + " in the container " + container.name()
                            + " of " + pod.id() + " has no effect; move it to the labels of the pod"));
        }
        if (pod.isBalanced() && EdgeLabels.names(pod).isEmpty()) {
            warnings.add(
                    "edge has no route to " + pod.id() + ", because pods have no service ports; set HAPROXY_0_VHOST"
                            + " or HAPROXY_0_PORT, where 0 is its first endpoint");
        }
        return warnings.stream()
                .map(text -> Warning.ineffective(pod.id(), "/labels", text))
                .toList();
    }
}
