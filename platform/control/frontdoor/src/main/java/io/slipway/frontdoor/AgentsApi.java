package io.slipway.frontdoor;

import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.RetryResponses;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.CallerRights;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskOwner;
import io.slipway.mesosapi.Unauthorized;
import io.slipway.output.NestedContainers;
import io.slipway.runtime.codes.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code /agent/<id>/...}: the APIs of agents, through the front door. Thread-safe.
 *
 * @param tasks a task and the others of its group; empty if the agent is not registered
 */
public record AgentsApi(
        AgentRoutes agents,
        NestedContainers nested,
        BiFunction<AgentId, TaskId, CompletableFuture<Optional<List<TaskInfo>>>> tasks)
        implements HttpHandler {
    private static final String ANY = "/agent/{agent}";
    private static final Pattern VIRTUAL = Pattern.compile("/framework/[^/]+/executor/([^/]+)/latest(?:/.*)?");
    private static final Pattern SANDBOX = Pattern.compile(".*?/frameworks/[^/]+/executors/([^/]+)(?:/.*)?");

    /** Mesos serves the paths of an agent also below the name of its process. */
    private static final Pattern PROCESS = Pattern.compile("^(/agent/[^/]+)/slave\\(1\\)(?=/)");

    /** What it serves. */
    public static final Component COMPONENT = Component.of("agents", "/agent")
            .spelled(path -> PROCESS.matcher(path).replaceFirst("$1"))
            .passes(Route.passed("GET", ANY + "/files/browse|read|download", Need.FILES, "files of tasks")
                    .about((request, path) ->
                            List.of(ownerOfFile(request.query().first("path").orElse("")))))
            .passes(Route.passed(
                            "POST",
                            ANY + "/api/v1",
                            Need.CALL,
                            "an agent's calls: GET_* read, the rest is for operators")
                    .shows(Shows.MESOS_TASKS))
            .passes(Route.passed("POST", ANY + "/images/check", Need.DEVELOP, "asking a registry for an image"))
            .passes(Route.passed("POST", ANY + "/images/volumes", Need.DEVELOP, "reading the volumes of an image"))
            .passes(Route.passed("POST", ANY + "/images/prune", Need.OPERATE, "deleting unused images"))
            .passes(Route.passed("", ANY + "/exec/**", Need.EXEC, "commands in tasks")
                    .about((request, path) -> List.of(
                            TaskOwner.pathOf(request.query().first("task").orElse("")))))
            .passes(Route.passed("POST", ANY + "/exec-as", Need.OPERATE, "commands in tasks as another user"))
            .passes(Route.passed("GET", ANY + "/state|state.json", Need.VIEW, "an agent's tasks")
                    .shows(Shows.MESOS_TASKS))
            .passes(Route.passed(
                            "GET", ANY + "/containers|health|java", Need.VIEW, "an agent's containers, health and JDKs")
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed(
                            "GET",
                            ANY + "/metrics|monitor|mesos_dns/**",
                            Need.VIEW,
                            "an agent's metrics and DNS server")
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed("GET", ANY + "/disk/volume|sandboxes", Need.VIEW, "the use of an agent's disk")
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed("GET", ANY + "/system/health|process/**", Need.VIEW, "an agent's process")
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed("GET", ANY + "/net/v1/vips/node", Need.VIEW, "an agent's connections to virtual IPs"))
            .passes(Route.passed("GET", ANY + "/**", Need.VIEW, "the rest of an agent's state"));

    private static final String PREFIX = "/agent/";

    private static final HttpHandler NO_AGENT = request -> CompletableFuture.completedFuture(HttpResponse.error(
            404, ErrorCode.AGENT_UNKNOWN, "there is no agent with this id; /mesos/slaves lists all agents"));

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        if (!request.path().startsWith(PREFIX)) {
            return PrefixRouter.NOT_FOUND.handle(request);
        }
        String idAndRest = request.path().substring(PREFIX.length());
        int slash = idAndRest.indexOf('/');
        String id = slash < 0 ? idAndRest : idAndRest.substring(0, slash);
        HttpRequest inside = request.withPath(slash < 0 ? "/" : idAndRest.substring(slash));
        return agents.find(id)
                .<HttpResponse>thenCompose(agent -> agent.map(nested::inFrontOf)
                        .map(handler -> reviewed(new AgentId(id), handler))
                        .orElse(NO_AGENT)
                        .handle(inside)
                        .thenApply(response -> response));
    }

    /** A task is judged by the secrets and powers that it started with, which its app may no longer have. */
    private HttpHandler reviewed(AgentId agent, HttpHandler inside) {
        return request -> {
            ChangeReview review = request.attached(ChangeReview.class).orElse(null);
            String task = request.query().first("task").orElse("");
            if (review == null || task.isEmpty()) {
                return inside.handle(request);
            }
            return tasks.apply(agent, new TaskId(task))
                    .exceptionally(notLeading -> Optional.empty())
                    .<HttpResponse>thenCompose(used -> {
                        if (used.isEmpty()) {
                            return CompletableFuture.completedStage(RetryResponses.retryLater(
                                    "agent " + agent + " has not registered with this master yet"));
                        }
                        try {
                            review.checkCommand(used.get().stream()
                                    .flatMap(one -> one.secretPaths().stream())
                                    .collect(Collectors.toSet()));
                            request.attached(CallerRights.class).ifPresent(rights -> rights.checkExec(used.get()));
                        } catch (Unauthorized refused) {
                            return CompletableFuture.completedStage(HttpResponse.error(
                                    403, ErrorCode.POLICY_REFUSED, String.valueOf(refused.getMessage())));
                        } catch (ApiError refused) {
                            return CompletableFuture.completedStage(Routes.answerTo(refused));
                        }
                        return inside.handle(request).thenApply(response -> response);
                    });
        };
    }

    /** The root for files of no app, such as the agent's log. */
    private static String ownerOfFile(String path) {
        return Stream.of(VIRTUAL, SANDBOX)
                .map(form -> form.matcher(path))
                .filter(form -> form.matches() && !(path + "/").contains("/../"))
                .findFirst()
                .map(form -> TaskOwner.pathOf(form.group(1)))
                .orElse("/");
    }
}
