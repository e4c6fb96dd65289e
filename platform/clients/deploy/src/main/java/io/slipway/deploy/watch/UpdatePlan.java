package io.slipway.deploy.watch;

import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.EscapedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the plan waits for that restarts the nodes of a changed service. */
final class UpdatePlan {
    private static final String LABEL = "SLIPWAY_SERVICE_PLANS";
    private static final String PLAN = "update";
    private static final Set<String> RUNNING = Set.of("STARTING", "STARTED", "IN_PROGRESS", "DELAYED");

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
        return find(client, app)
                .map(plan -> RUNNING.contains(plan.get("status").text("")))
                .orElse(false);
    }

    private static Optional<Json> find(SlipwayClient client, App app) {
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

    private static List<String> obstacles(Json plan) {
        List<String> lines = new ArrayList<>();
        add(lines, "", plan);
        for (Json phase : plan.get("phases").items()) {
            for (Json step : phase.get("steps").items()) {
                if (!step.get("status").text("").equals("COMPLETE")) {
                    add(lines, step.get("name").text("") + ": ", step);
                }
            }
        }
        return lines;
    }

    private static void add(List<String> lines, String name, Json part) {
        String reason = part.get("reason").text("");
        if (!reason.isEmpty()) {
            lines.add(EscapedText.line(name + reason));
        }
    }
}
