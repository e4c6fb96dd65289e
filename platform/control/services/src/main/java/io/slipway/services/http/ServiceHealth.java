package io.slipway.services.http;

import io.slipway.client.ServicePlan;
import io.slipway.client.ServiceReports;
import io.slipway.services.plan.ServiceSpec;
import io.slipway.services.plan.ServiceState;
import java.util.ArrayList;
import java.util.List;

/**
 * The health of a service as one number, which is also the HTTP status: {@code {"value":208,"reasons":["..."]}}.
 */
final class ServiceHealth {
    private static final int RUNNING = 200;
    private static final int STARTING = 202;
    private static final int DEGRADED = 206;
    private static final int WAITS_FOR_USER = 207;
    private static final int DELAYED = 208;
    private static final int FAILED = 500;

    private ServiceHealth() {}

    /**
     * The health.
     *
     * @param plans the active plans, as the API shows them
     * @param warnings of the service itself
     */
    static ServiceReports.Health of(
            ServiceSpec spec, ServiceState state, List<ServicePlan> plans, List<String> warnings) {
        List<String> reasons = new ArrayList<>(warnings);
        int value = warnings.isEmpty() ? RUNNING : DEGRADED;
        for (int index : state.indexes()) {
            String problem = state.node(index)
                    .map(node ->
                            node.healthy() ? "" : node.paused() ? "is paused" : "is " + node.status() + ", not healthy")
                    .orElse("has no task" + (state.whyWaiting().isEmpty() ? "" : ": " + state.whyWaiting()));
            if (!problem.isEmpty()) {
                reasons.add(spec.nodeName(index) + " " + problem);
                value = DEGRADED;
            }
        }
        if (!state.deployment().isEmpty()) {
            reasons.add("deployment " + state.deployment() + " is changing the app");
            value = STARTING;
        }
        if (state.nodes().stream().anyMatch(ServiceState.Node::paused)) {
            value = WAITS_FOR_USER;
        }
        for (ServicePlan plan : plans) {
            int ofPlan = switch (plan.status()) {
                case ERROR -> FAILED;
                case DELAYED -> DELAYED;
                case WAITING -> WAITS_FOR_USER;
                default -> value;
            };
            value = Math.max(value, ofPlan);
            plan.steps().stream()
                    .filter(step -> !step.reason().isEmpty() && step.status() != ServicePlan.Status.COMPLETE)
                    .forEach(step -> reasons.add(step.message()));
        }
        return new ServiceReports.Health(value, reasons);
    }
}
