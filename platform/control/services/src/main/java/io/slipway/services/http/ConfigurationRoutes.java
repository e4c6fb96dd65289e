package io.slipway.services.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.services.run.SchedulerCalls;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The definitions of a service's app, as the configurations of the DC/OS service SDK. Their ids are versions. */
final class ConfigurationRoutes {
    private final SchedulerCalls scheduler;

    ConfigurationRoutes(SchedulerCalls scheduler) {
        this.scheduler = scheduler;
    }

    /** The ids of all definitions, the newest first. */
    CompletionStage<HttpResponse> ids(String app) {
        return scheduler
                .get("/v2/apps" + app + "/versions")
                .thenApply(response -> response.status() == 200
                        ? ServicesApi.json(200, Json.parse(response.body()).path("versions"))
                        : response);
    }

    CompletionStage<HttpResponse> targetId(String app) {
        return present(app, json -> Json.texts(List.of(json.path("version").asText())));
    }

    CompletionStage<HttpResponse> target(String app) {
        return present(app, json -> json);
    }

    private CompletionStage<HttpResponse> present(String app, java.util.function.Function<JsonNode, JsonNode> part) {
        return scheduler.get("/v2/apps" + app + "/versions").thenCompose(response -> {
            String newest = response.status() == 200
                    ? Json.parse(response.body()).path("versions").path(0).asText()
                    : "";
            return scheduler
                    .get("/v2/apps" + app + "/versions/" + newest)
                    .thenApply(definition -> definition.status() == 200
                            ? ServicesApi.json(200, part.apply(Json.parse(definition.body())))
                            : definition);
        });
    }

    CompletionStage<HttpResponse> one(String app, String id) {
        return scheduler
                .get("/v2/apps" + app + "/versions/" + id)
                .thenApply(response -> response.status() == 200 ? response : ServicesApi.notFound());
    }
}
