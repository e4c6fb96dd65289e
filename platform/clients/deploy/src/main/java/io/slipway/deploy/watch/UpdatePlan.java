package io.slipway.deploy.watch;

import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.ServicePlan;
import io.slipway.client.SlipwayClient;
import io.slipway.runtime.text.EscapedText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the plan waits for that restarts the nodes of a changed service. */
final class UpdatePlan {
    private static final String LABEL = "SLIPWAY_SERVICE_PLANS";
    private static final String PLAN = "update";

    private UpdatePlan() {}

    /** A line for each step that waits or works; empty if the app has no such plan, or nothing is deployed. */
    static List<String> obstacles(SlipwayClient client, App app) {
        return app.deployments().isEmpty()
                ? List.of()
                : find(client, app).map(UpdatePlan::obstacles).orElse(List.of());
    }

    /**
     * Whether the plan still works although its deployment has ended: until it is complete, no other plan that restarts
     * nodes can start.
     */
    static boolean isRunning(SlipwayClient client, App app) {
        return find(client, app).map(plan -> plan.status().isRunning()).orElse(false);
    }

    private static Optional<ServicePlan> find(SlipwayClient client, App app) {
        if (app.labels().getOrDefault(LABEL, "").isBlank()) {
            return Optional.empty();
        }
        try {
            return Optional.of(client.service(app.id()).plan(PLAN));
        } catch (ClientException e) {
            if (e.status() == 404) {
                return Optional.empty(); // an app without volumes has no such plan
            }
            throw e;
        }
    }

    private static List<String> obstacles(ServicePlan plan) {
        Stream<String> steps = plan.steps().stream()
                .filter(step -> step.status() != ServicePlan.Status.COMPLETE
                        && !step.reason().isEmpty())
                .map(step -> step.name() + ": " + step.reason());
        return Stream.concat(Stream.of(plan.reason()).filter(reason -> !reason.isEmpty()), steps)
                .map(EscapedText::line)
                .toList();
    }
}
