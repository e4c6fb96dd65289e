package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.DeploymentJson;
import io.slipway.marathonapi.Timestamps;
import io.slipway.scheduler.operations.SchedulerApi;

/** Builds the API's responses. */
final class Answers {
    private Answers() {}

    static HttpResponse.Full json(int status, JsonNode body) {
        return new HttpResponse.Full(status, Headers.of("Content-Type", "application/json"), Json.bytes(body));
    }

    static HttpResponse.Full error(ApiError error) {
        return json(error.status(), error.body());
    }

    static HttpResponse.Full message(int status, String message) {
        return json(status, Json.object().put("message", message));
    }

    /** The body and the header of every response that starts a deployment; for a dry run only the plan. */
    static HttpResponse.Full deployment(int status, SchedulerApi.Deployment deployment) {
        String id = deployment.id();
        if (id == null) {
            ObjectNode plan = Json.object();
            plan.set("steps", DeploymentJson.steps(deployment.steps()));
            return json(200, plan);
        }
        ObjectNode body = Json.object()
                .put("version", Timestamps.format(deployment.version()))
                .put("deploymentId", id);
        return with(json(status, body), "Marathon-Deployment-Id", id);
    }

    static HttpResponse.Full with(HttpResponse.Full response, String name, String value) {
        return new HttpResponse.Full(response.status(), response.headers().with(name, value), response.body());
    }
}
