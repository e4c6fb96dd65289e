package io.slipway.services.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.endpoints.AppView;
import io.slipway.json.Json;
import io.slipway.services.plan.ServiceSpec;
import io.slipway.services.plan.ServiceState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A service with its plans, as a request found it. */
record Service(ServiceSpec spec, ServiceState state, AppView view) {
    /** The names of all its plans. */
    List<String> planNames() {
        List<String> names = new ArrayList<>(List.of(ServiceSpec.DEPLOY));
        names.addAll(spec.plans().keySet());
        return names;
    }

    /** The same as JSON. */
    JsonNode plans() {
        return Json.texts(planNames());
    }

    /** The node of this name; empty if it does not exist or has no task now. */
    Optional<ServiceState.Node> node(String name) {
        return spec.instance(name).flatMap(state::node);
    }
}
