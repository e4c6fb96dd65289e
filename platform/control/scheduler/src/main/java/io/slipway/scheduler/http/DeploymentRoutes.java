package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.slipway.http.HttpResponse;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.DeploymentInfo;
import io.slipway.marathonapi.DeploymentJson;
import io.slipway.marathonapi.MarathonFields;
import io.slipway.scheduler.operations.SchedulerApi;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * {@code /v2/deployments}.
 *
 * @see <a href="https://mesosphere.github.io/marathon/api-console/index.html">Marathon v2 deployments</a>
 */
final class DeploymentRoutes {
    private final SchedulerApi scheduler;

    DeploymentRoutes(SchedulerApi scheduler) {
        this.scheduler = scheduler;
    }

    CompletableFuture<HttpResponse> handle(Route route) {
        if (route.isEmpty()) {
            return route.only("GET", () -> list(route));
        }
        route.allow(Set.of("GET", "DELETE"));
        String id = String.join("/", route.parts());
        return route.method().equals("GET") ? show(route, id) : cancel(route, id);
    }

    private CompletableFuture<HttpResponse> list(Route route) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        route.seen(scheduler).deployments().forEach(deployment -> list.add(DeploymentJson.write(deployment)));
        return AppRoutes.done(route.json(200, MarathonFields.DEPLOYMENT, list));
    }

    /** Not in Marathon: returns one deployment by its id. */
    private CompletableFuture<HttpResponse> show(Route route, String id) {
        DeploymentInfo deployment = route.seen(scheduler).deployments().stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow(() -> ApiError.unknownDeployment(id));
        return AppRoutes.done(route.json(200, MarathonFields.DEPLOYMENT, DeploymentJson.write(deployment)));
    }

    private CompletableFuture<HttpResponse> cancel(Route route, String id) {
        return scheduler
                .cancelDeployment(id, route.options())
                .thenApply(revert -> revert == null ? HttpResponse.empty(202) : Answers.deployment(200, revert));
    }
}
