package io.slipway.client;

import io.slipway.client.json.Json;

/**
 * The response to a change that a deployment carries out.
 *
 * @param deploymentId empty if the change needs no deployment
 * @param version the new version
 */
public record Change(String deploymentId, String version) {
    static Change of(Json answer) {
        return new Change(
                answer.get("deploymentId").text(deploymentIn(answer)),
                answer.get("version").text(""));
    }

    private static String deploymentIn(Json app) {
        return app.get("deployments").items().stream()
                .findFirst()
                .map(entry -> entry.get("id").text(""))
                .orElse("");
    }
}
