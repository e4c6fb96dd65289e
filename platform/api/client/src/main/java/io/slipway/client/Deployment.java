package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;

/**
 * A running deployment.
 *
 * @param json the complete object
 */
public record Deployment(Json json) {
    public String id() {
        return json.get("id").text("");
    }

    /** The new version, which is the start time of the deployment. */
    public String version() {
        return json.get("version").text("");
    }

    /** The ids of the apps that it changes. */
    public List<String> affectedApps() {
        return json.get("affectedApps").texts();
    }

    /** The number of the current step, from 1. */
    public int currentStep() {
        return (int) json.get("currentStep").number(0);
    }

    /** The number of steps. */
    public int totalSteps() {
        return (int) json.get("totalSteps").number(0);
    }

    /** What the deployment waits for, as sentences by the scheduler; empty if there are none. */
    public List<String> reasons() {
        return json.get("reasonsInWords").texts();
    }

    /** The {@link #reasons} with their codes. */
    public List<Wait> waitReasons() {
        return Wait.in(json);
    }

    /** Whether it waits for a task that has not passed its readiness check. */
    public boolean awaitsReadiness() {
        return json.get("currentActions").items().stream()
                .flatMap(action -> action.get("readinessCheckResults").items().stream())
                .anyMatch(result -> !result.get("ready").flag(true));
    }

    /** The actions of the current step. */
    public List<Action> currentActions() {
        return json.get("currentActions").items().stream().map(Action::of).toList();
    }

    /** All steps in order. */
    public List<List<Action>> steps() {
        return json.get("steps").items().stream()
                .map(step ->
                        step.get("actions").items().stream().map(Action::of).toList())
                .toList();
    }

    /**
     * A change of one app.
     *
     * @param action such as {@code ScaleApplication}
     * @param app the id of the app
     */
    public record Action(String action, String app) {
        static Action of(Json json) {
            return new Action(
                    json.get("action").text(""),
                    json.get("app").text(json.get("pod").text("")));
        }
    }
}
