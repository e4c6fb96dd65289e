package io.slipway.universe.discovery.operation;

import io.slipway.client.json.Json;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A step of a plan as the cluster has recorded it: what one instance of an app shall do.
 *
 * @param id unique in the cluster; another attempt has another id
 * @param app the id of the app
 * @param instance the index of the instance
 * @param operation the name of the {@link NodeOperation}
 * @param parameters its values by name
 * @param wanted false once the operator has stopped the step
 */
record Step(String id, String app, int instance, String operation, Map<String, String> parameters, boolean wanted) {
    Step {
        parameters = Map.copyOf(parameters);
    }

    static Step of(Json json) {
        Map<String, String> parameters = new LinkedHashMap<>();
        json.get("parameters").fields().forEach((name, value) -> parameters.put(name, value.text("")));
        return new Step(
                json.get("id").text(""),
                json.get("app").text(""),
                Math.toIntExact(json.get("instance").number(-1)),
                json.get("operation").text(""),
                parameters,
                json.get("wanted").flag(false));
    }
}
