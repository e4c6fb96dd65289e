package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.json.Json;
import io.slipway.marathonapi.ApiError;
import io.slipway.scheduler.operations.SchedulerApi;
import java.util.concurrent.CompletableFuture;

/**
 * Information about the scheduler: {@code /v2/info}, {@code /v2/leader}, {@code /v2/plugins}, {@code /ping}.
 *
 * @see <a href="https://mesosphere.github.io/marathon/api-console/index.html">Marathon v2 info and leader</a>
 */
final class InfoRoutes {

    static final Routes<InfoRoutes> ROUTES = Routes.of(
            Route.of("getInfo", "GET", "/v2/info", Need.VIEW, "Returns the version and the settings.")
                    .follower(Follower.READ)
                    .shows(Shows.NO_DEFINITIONS)
                    .returns(200, "object")
                    .by(Call.to((api, call) -> api.info())),
            Route.of("getLeader", "GET", "/v2/leader", Need.VIEW, "Returns the address of the leader.")
                    .follower(Follower.READ)
                    .shows(Shows.NO_DEFINITIONS)
                    .returns(200, "leader:text")
                    .by(Call.to(InfoRoutes::leader)),
            Route.of(
                            "abdicate",
                            "DELETE",
                            "/v2/leader",
                            Need.OPERATE,
                            "Hands leadership over; an only master starts anew.")
                    .returns(200, "Message")
                    .by(Call.to(InfoRoutes::leader)),
            Route.of("listPlugins", "GET", "/v2/plugins", Need.VIEW, "Returns an empty list.")
                    .shows(Shows.NO_DEFINITIONS)
                    .returns(200, "plugins:[object]")
                    .by(Call.to((api, call) -> api.plugins())),
            Route.of("ping", "GET", "/ping", Need.OPEN, "Answers pong.")
                    .follower(Follower.HERE)
                    .returns(200, "text/plain")
                    .by(Call.to(InfoRoutes::ping)));

    private final SchedulerApi scheduler;
    private final ServerInfo info;

    InfoRoutes(SchedulerApi scheduler, ServerInfo info) {
        this.scheduler = scheduler;
        this.info = info;
    }

    CompletableFuture<HttpResponse> info() {
        boolean leading = scheduler.isLeading();
        ObjectNode body = Json.object()
                .put("name", "marathon")
                .put("version", info.version())
                .put("buildref", "slipway-" + info.version())
                .put("elected", leading);
        if (leading) {
            body.put("leader", info.address());
        }
        scheduler.snapshot().frameworkId().ifPresent(id -> body.put("frameworkId", id));
        ObjectNode config = body.putObject("marathon_config")
                .put("checkpoint", true)
                .put("executor", "//cmd")
                .put("failover_timeout", info.failoverTimeoutSeconds())
                .put("framework_name", info.frameworkName())
                .put("ha", true)
                .put("hostname", info.address().replaceFirst(":\\d+$", ""))
                .put("local_port_min", 10000)
                .put("local_port_max", 20000)
                .put("max_instances_per_offer", 5)
                .put("mesos_role", info.role())
                .put("task_launch_timeout", 300_000);
        config.putArray("features");
        body.putObject("zookeeper_config");
        String spoken = info.secure() ? "https_port" : "http_port";
        body.putObject("http_config").putNull("http_port").putNull("https_port").put(spoken, info.httpPort());
        return AppRoutes.done(Answers.json(200, body));
    }

    CompletableFuture<HttpResponse> leader(Call call) {
        if (!scheduler.isLeading()) {
            throw new ApiError(404, "There is no leader");
        }
        if (call.request().method().equals("DELETE")) {
            scheduler.abdicate();
            return AppRoutes.done(Answers.message(200, "Leadership abdicated"));
        }
        return AppRoutes.done(Answers.json(200, Json.object().put("leader", info.address())));
    }

    CompletableFuture<HttpResponse> plugins() {
        ObjectNode body = Json.object();
        body.putArray("plugins");
        return AppRoutes.done(Answers.json(200, body));
    }

    CompletableFuture<HttpResponse> ping(Call call) {
        String accept = call.request().headers().first("Accept").orElse("");
        return AppRoutes.done(
                accept.contains("application/json")
                        ? HttpResponse.json(200, "\"pong\"")
                        : HttpResponse.text(200, "pong"));
    }
}
