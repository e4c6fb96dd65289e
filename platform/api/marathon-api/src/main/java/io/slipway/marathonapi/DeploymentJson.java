package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Writes deployments as JSON. */
public final class DeploymentJson {
    private DeploymentJson() {}

    /** A running deployment. */
    public static ObjectNode write(DeploymentInfo deployment) {
        ObjectNode json = AppJson.object();
        json.put("id", deployment.id()).put("version", Timestamps.format(deployment.version()));
        Set<PathId> pods = new HashSet<>();
        deployment
                .steps()
                .forEach(step -> step.actions().stream()
                        .filter(DeploymentInfo.Action::pod)
                        .forEach(action -> pods.add(action.app())));
        ArrayNode affectedApps = json.putArray("affectedApps");
        ArrayNode affectedPods = json.putArray("affectedPods");
        deployment.affectedApps().forEach(id -> (pods.contains(id) ? affectedPods : affectedApps).add(id.toString()));
        json.set("steps", steps(deployment.steps()));
        ArrayNode current = json.putArray("currentActions");
        deployment.currentActions().forEach(action -> {
            ObjectNode node = action(action);
            node.set(
                    "readinessCheckResults",
                    AppJson.array(action.readinessCheckResults().stream()
                            .map(TaskJson::readiness)
                            .toList()));
            current.add(node);
        });
        json.put("currentStep", deployment.currentStep()).put("totalSteps", deployment.totalSteps());
        json.set("reasonsInWords", AppJson.texts(deployment.reasonsInWords()));
        json.set("waitReasons", QueueJson.reasons(deployment.waitReasons()));
        return json;
    }

    /** The steps of a deployment. */
    public static ArrayNode steps(List<DeploymentInfo.Step> steps) {
        return AppJson.array(steps.stream().map(DeploymentJson::step).toList());
    }

    /** One step. */
    public static ObjectNode step(DeploymentInfo.Step step) {
        ObjectNode json = AppJson.object();
        json.set(
                "actions",
                AppJson.array(
                        step.actions().stream().map(DeploymentJson::action).toList()));
        return json;
    }

    private static ObjectNode action(DeploymentInfo.Action action) {
        String name = action.action().name();
        return AppJson.object()
                .put("action", action.pod() ? name.replace("Application", "Pod") : name)
                .put(action.pod() ? "pod" : "app", action.app().toString());
    }
}
