package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Target;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.DeploymentInfo;
import io.slipway.marathonapi.DeploymentJson;
import io.slipway.marathonapi.MarathonFields;
import io.slipway.scheduler.operations.SchedulerApi;
import java.util.concurrent.CompletableFuture;

/**
 * {@code /v2/deployments}.
 *
 * @see <a href="https://mesosphere.github.io/marathon/api-console/index.html">Marathon v2 deployments</a>
 */
final class DeploymentRoutes {

    static final Routes<DeploymentRoutes> ROUTES = Routes.of(
            Call.reading("listDeployments", "/v2/deployments", "Lists the running deployments.")
                    .returns(200, "[Deployment]")
                    .by(Call.to(DeploymentRoutes::list)),
            Call.reading("getDeployment", "/v2/deployments/{id}", "Returns a running deployment.")
                    .returns(200, "Deployment")
                    .by(Call.to((api, call) -> api.show(call, call.path().get("id")))),
            Route.of("cancelDeployment", "DELETE", "/v2/deployments/{id}", Need.CHANGE, "Rolls a deployment back.")
                    .about(Target.underWay("deployment"))
                    .query(Parameter.flag("force", "Only end it."))
                    .returns(200, "Started")
                    .returns(202)
                    .by(Call.to((api, call) -> api.cancel(call, call.path().get("id")))));

    private final SchedulerApi scheduler;

    DeploymentRoutes(SchedulerApi scheduler) {
        this.scheduler = scheduler;
    }

    private CompletableFuture<HttpResponse> list(Call call) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        call.seen(scheduler).deployments().forEach(deployment -> list.add(DeploymentJson.write(deployment)));
        return AppRoutes.done(call.json(200, MarathonFields.DEPLOYMENT, list));
    }

    /** Not in Marathon: returns one deployment by its id. */
    private CompletableFuture<HttpResponse> show(Call call, String id) {
        DeploymentInfo deployment = call.seen(scheduler).deployments().stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow(() -> ApiError.unknownDeployment(id));
        return AppRoutes.done(call.json(200, MarathonFields.DEPLOYMENT, DeploymentJson.write(deployment)));
    }

    private CompletableFuture<HttpResponse> cancel(Call call, String id) {
        return scheduler
                .cancelDeployment(id, call.options())
                .thenApply(revert -> revert == null ? HttpResponse.empty(202) : Answers.deployment(200, revert));
    }
}
