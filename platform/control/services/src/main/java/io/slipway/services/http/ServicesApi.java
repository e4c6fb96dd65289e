package io.slipway.services.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.client.NodeOperations;
import io.slipway.client.ServicePlan;
import io.slipway.client.ServiceReports;
import io.slipway.client.json.JsonRecord;
import io.slipway.endpoints.AppView;
import io.slipway.endpoints.SchedulerView;
import io.slipway.http.HttpError;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.PathParameters;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.http.paths.Target;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.RunSpecJson;
import io.slipway.marathonapi.Timestamps;
import io.slipway.services.plan.PhaseRun;
import io.slipway.services.plan.PlanChange;
import io.slipway.services.plan.Planner;
import io.slipway.services.plan.Reply;
import io.slipway.services.plan.ServiceSpec;
import io.slipway.services.plan.ServiceState;
import io.slipway.services.plan.StepRun;
import io.slipway.services.run.PlanEngine;
import io.slipway.services.run.PlanView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The API of the DC/OS service SDK for apps with plans, below {@code /services/APP/v1}. Clients use it at {@code
 * /service/APP/v1}; see {@link ServicePaths}. Thread-safe.
 */
public final class ServicesApi implements HttpHandler {
    /** The prefix of all paths. */
    public static final String PREFIX = "/services";

    /** What it serves. */
    public static final Component COMPONENT = Component.of("service-plans", PREFIX)
            .passes(Route.passed("GET", PREFIX + "/**", Need.VIEW, "plans and nodes of stateful services")
                    .shows(Shows.OWN))
            .passes(Route.passed(
                            "POST",
                            PREFIX + "/{app...}/v1/plans|pod/{name}/{action}",
                            Need.CHANGE,
                            "starting and changing plans, restarting and replacing nodes")
                    .about(Target.parameter("app")));

    private static final String APP = PREFIX + "/{app...}/v1";
    private static final String ELEMENT_NOT_FOUND = "Element not found";
    /** Clients of other teams need the addresses, and steps are checked by their app. */
    private static final Pattern FOR_ALL = Pattern.compile("/v1/steps/[^/]+|(/(?!v1/)[^/]+)++/v1/endpoints(/[^/]+)?");

    private static final String RECOVERY = "recovery";
    private static final String PARAMETER = "[A-Za-z_][A-Za-z0-9_]*";

    private final PlanEngine engine;
    private final SchedulerView scheduler;
    private final Router router = new Router()
            .onFailure(JsonException.class, HttpError.as(400))
            .onFailure(PlanChange.NotFoundException.class, e -> notFound())
            .onFailure(ApiError.class, e -> e.status() == 404 ? notFound() : Routes.answerTo(e));

    /** The API of the plans that {@code engine} runs. */
    public ServicesApi(PlanEngine engine, SchedulerView scheduler) {
        this.engine = engine;
        this.scheduler = scheduler;
        router.on("GET", PREFIX + "/v1/steps/{id}", (request, at) -> step(at.get("id"), Sight.of(request)));
        get("/plans", (service, at) -> done(json(200, service.plans())));
        get("/plans/{plan}", (service, at) -> plan(service, at.get("plan")));
        PodRoutes pods = new PodRoutes(engine);
        get("/pod", (service, at) -> done(json(200, ServiceJson.names(service.spec(), service.state()))));
        get("/pod/status", (service, at) -> pods.all(service));
        get("/pod/{pod}/status", (service, at) -> pods.one(service, at.get("pod")));
        get("/pod/{pod}/info", (service, at) -> pods.info(service, at.get("pod")));
        get("/instances/{index}/copies", (service, at) -> pods.copies(service, at.get("index")));
        for (String plan : List.of(ServiceSpec.RESTART, ServiceSpec.REPLACE)) {
            on("POST", "/pod/{pod}/" + plan, (service, at, request) -> pods.start(service, plan, at.get("pod")));
        }
        on("POST", "/pod/{pod}/pause", (service, at, request) -> pods.pause(service, at.get("pod"), true, request));
        on("POST", "/pod/{pod}/resume", (service, at, request) -> pods.pause(service, at.get("pod"), false, request));
        on("GET", "/hosts/{host}/may-stop", (service, at, request) -> pods.mayStop(service, at.get("host"), request));
        get("/hosts/{host}/in-sync", (service, at) -> pods.inSync(service, at.get("host")));
        get("/endpoints", (service, at) -> done(json(200, ServiceJson.endpoints(service.state()))));
        get(
                "/endpoints/{name}",
                (service, at) -> done(
                        ServiceJson.endpoint(service.state(), service.view().app(), at.get("name"))
                                .map(json -> json(200, json))
                                .orElseGet(ServicesApi::notFound)));
        StateRoutes stored = new StateRoutes(engine);
        get("/state/frameworkId", (service, at) -> stored.frameworkId(service));
        get("/state/properties", (service, at) -> stored.properties(service));
        get("/state/properties/{name}", (service, at) -> stored.property(service, at.get("name")));
        get("/state/zone/tasks", (service, at) -> stored.zones(service));
        get("/state/zone/tasks/{task}", (service, at) -> stored.zone(service, at.get("task")));
        get("/state/zone/{pod}/{ip}", (service, at) -> stored.zoneAt(service, at.get("pod"), at.get("ip")));
        DebugRoutes debug = new DebugRoutes(this::allPlans);
        on("GET", "/debug/plans", (service, at, request) -> debug.plans(service, request));
        on("GET", "/debug/taskStatuses", (service, at, request) -> debug.taskStatuses(service, request));
        get("/debug/reservations", (service, at) -> debug.reservations(service));
        get("/debug/offers", (service, at) -> done(json(200, ServiceJson.offers(service.state()))));
        router.on(
                "GET",
                PREFIX + "/{app...}/v2/debug/offers",
                (request, at) -> service(at).thenApply(service -> json(200, ServiceJson.offers(service.state()))));
        get("/health", (service, at) -> health(service));
        router.on("GET", APP + "/show/{report}", this::report);
        get("/brokers", (service, at) -> report(service, "broker-ids", ""));
        get("/topics", (service, at) -> report(service, "topic-names", ""));
        get("/topics/{topic}", (service, at) -> topic(service, at.get("topic")));
        get("/configurations", (service, at) -> configurationIds(service.view().versions()));
        get(
                "/configurations/targetId",
                (service, at) -> configurationIds(List.of(service.view().app())));
        get("/configurations/{id}", (service, at) -> configuration(service, at.get("id")));
        router.on("POST", APP + "/plans/{plan}/start", (request, at) -> start(request, at));
        for (PlanChange change : PlanChange.values()) {
            router.on("POST", APP + "/plans/{plan}/" + change.command(), (request, at) -> change(change, request, at));
        }
        COMPONENT.requirePermissions("", router);
    }

    private interface Reader {
        CompletionStage<HttpResponse> read(Service service, PathParameters at);
    }

    private interface Responder {
        CompletionStage<HttpResponse> respond(Service service, PathParameters at, HttpRequest request);
    }

    private void get(String path, Reader reader) {
        on("GET", path, (service, at, request) -> reader.read(service, at));
    }

    private void on(String method, String path, Responder responder) {
        router.on(
                method,
                APP + path,
                (request, at) -> service(at).thenCompose(service -> responder.respond(service, at, request)));
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        String below = request.path()
                .substring(Math.min(PREFIX.length(), request.path().length()));
        if (!Sight.of(request).sees(below) && !FOR_ALL.matcher(below).matches()) {
            return done(HttpResponse.message(403, Sight.hidden(request.path())));
        }
        return Routes.answered(router, () -> router.handle(request));
    }

    private CompletableFuture<Service> service(PathParameters at) {
        String app = app(at);
        return scheduler.app(PathId.absolute(app)).thenApply(found -> {
            AppView view = found.filter(AppView::isApp).orElseThrow(() -> noApp(app));
            return new Service(ServiceSpec.of(app, view.app().labels()), ServiceState.of(view), view);
        });
    }

    /** The id of the app. Permissions were checked for this path, so it must not lead elsewhere. */
    private static String app(PathParameters at) {
        String app = "/" + at.get("app");
        if (!app.matches("(/[a-z0-9]([a-z0-9.-]*[a-z0-9])?)+")) {
            throw noApp(app);
        }
        return app;
    }

    private static HttpError noApp(String app) {
        return new HttpError(404, "there is no app " + app);
    }

    /** The configurations of the SDK are the definitions of the app, and their ids are its versions. */
    private static CompletionStage<HttpResponse> configurationIds(List<RunSpec> versions) {
        return done(json(
                200,
                Json.texts(versions.stream()
                        .map(app -> Timestamps.format(app.version()))
                        .toList())));
    }

    private static CompletionStage<HttpResponse> configuration(Service service, String id) {
        return done(service.view().versions().stream()
                .filter(app -> id.equals("target") || id.equals(Timestamps.format(app.version())))
                .findFirst()
                .map(app -> json(200, RunSpecJson.write(app)))
                .orElseGet(ServicesApi::notFound));
    }

    private CompletionStage<HttpResponse> health(Service service) {
        return engine.active(service.state().app())
                .thenCombine(engine.report(service.state(), "warnings", ""), (plans, warnings) -> {
                    ServiceReports.Health health = ServiceHealth.of(
                            service.spec(),
                            service.state(),
                            plans.stream().map(PlanJson::write).toList(),
                            warnings.warnings()
                                    .map(ServiceReports.Warnings::warnings)
                                    .orElse(List.of()));
                    return json(health.value(), health);
                });
    }

    private CompletionStage<HttpResponse> plan(Service service, String plan) {
        if (isRecovery(service, plan)) {
            return done(plan(PlanJson.recovery(service.spec(), service.state())));
        }
        return service.planNames().contains(plan)
                ? planJson(service, plan).thenApply(ServicesApi::plan)
                : done(notFound());
    }

    /** The SDK's plan for failed nodes, unless the service has a plan of that name. */
    private static boolean isRecovery(Service service, String plan) {
        return plan.equals(RECOVERY) && !service.planNames().contains(plan);
    }

    private CompletionStage<ServicePlan> planJson(Service service, String plan) {
        if (plan.equals(ServiceSpec.DEPLOY)) {
            ServicePlan deploy = PlanJson.deploy(service.spec(), service.state());
            return engine.find(service.state().app(), ServiceSpec.UPDATE)
                    .thenApply(update -> update.map(PlanView::run)
                                    .filter(run -> run.isActive()
                                            && run.phases().stream().anyMatch(PhaseRun::interrupted))
                                    .isPresent()
                            ? deploy.withStatus(ServicePlan.Status.WAITING)
                            : deploy);
        }
        String app = service.state().app();
        return engine.find(app, plan)
                .thenCombine(
                        engine.obstacle(app, plan),
                        (found, obstacle) -> PlanJson.write(found.filter(view -> obstacle.isEmpty())
                                .orElseGet(() -> new PlanView(
                                        Planner.preview(plan, service.spec(), service.state()), Map.of(), obstacle))));
    }

    private CompletionStage<Map<String, ServicePlan>> allPlans(Service service) {
        CompletionStage<Map<String, ServicePlan>> all = CompletableFuture.completedStage(new LinkedHashMap<>());
        for (String plan : service.planNames()) {
            all = all.thenCombine(planJson(service, plan), (plans, json) -> {
                plans.put(plan, json);
                return plans;
            });
        }
        return all;
    }

    /** The status code says how far the plan is. */
    private static HttpResponse plan(ServicePlan plan) {
        return switch (plan.status()) {
            case COMPLETE -> json(200, plan);
            case ERROR -> json(417, plan);
            default -> json(202, plan);
        };
    }

    private CompletionStage<HttpResponse> start(HttpRequest request, PathParameters at) {
        Map<String, String> parameters = parameters(request);
        String plan = at.get("plan");
        return service(at).thenCompose(service -> {
            if (plan.equals(ServiceSpec.DEPLOY)) {
                return done(HttpResponse.message(
                        409,
                        "the plan 'deploy' starts when the app changes: use 'slipway package update' or 'slipway app"
                                + " update'"));
            }
            if (!service.spec().plans().containsKey(plan)) {
                return done(notFound());
            }
            return engine.start(service.state(), plan, parameters)
                    .thenApply(view ->
                            json(200, received("start").put("id", view.run().id())));
        });
    }

    private static Map<String, String> parameters(HttpRequest request) {
        Map<String, String> parameters = new LinkedHashMap<>();
        if (request.body().length == 0) {
            return parameters;
        }
        JsonNode body = Json.parse(request.body());
        if (!body.isObject()) {
            throw new JsonException("", "expected an object such as {\"keyspace\":\"shop\"}");
        }
        body.properties().forEach(field -> {
            if (!field.getKey().matches(PARAMETER) || !field.getValue().isValueNode()) {
                throw new JsonException(
                        "/" + field.getKey(),
                        "expected a name of letters, digits and underscores, with a text as its value");
            }
            parameters.put(field.getKey(), field.getValue().asText());
        });
        return parameters;
    }

    private CompletionStage<HttpResponse> change(PlanChange change, HttpRequest request, PathParameters at) {
        Optional<String> phase = request.query().first("phase");
        Optional<String> step = request.query().first("step");
        if (step.isPresent() && phase.isEmpty()) {
            return done(HttpResponse.message(400, "a step needs its phase, too: ?phase=PHASE&step=STEP"));
        }
        if (change == PlanChange.FORCE_COMPLETE && step.isEmpty()) {
            return done(HttpResponse.message(400, "forceComplete needs a phase and a step: ?phase=PHASE&step=STEP"));
        }
        String plan = at.get("plan");
        Function<String, CompletionStage<HttpResponse>> apply =
                name -> engine.change(app(at), name, change, phase, step)
                        .thenApply(changed -> json(changed ? 200 : 208, received(change.command())));
        if (!plan.equals(ServiceSpec.DEPLOY) && !plan.equals(RECOVERY)) {
            return apply.apply(plan);
        }
        return service(at).thenCompose(service -> {
            if (isRecovery(service, plan)) {
                return done(HttpResponse.message(
                        409,
                        "the plan 'recovery' only shows the nodes that the scheduler starts again;"
                                + " pause, restart or replace a node instead"));
            }
            return plan.equals(ServiceSpec.DEPLOY)
                    ? changeDeploy(service.state(), phase.isEmpty(), apply)
                    : apply.apply(plan);
        });
    }

    /** The plan {@code update} carries out a deployment, so it takes the commands for the whole of it. */
    private CompletionStage<HttpResponse> changeDeploy(
            ServiceState state, boolean whole, Function<String, CompletionStage<HttpResponse>> apply) {
        return engine.find(state.app(), ServiceSpec.UPDATE).thenCompose(update -> {
            if (update.filter(view -> view.run().deployment().equals(state.deployment()))
                    .isEmpty()) {
                return done(HttpResponse.message(
                        409,
                        "the plan 'deploy' takes commands only while an update restarts nodes; new nodes start by"
                                + " themselves. To correct options, update the package; to restart nodes, use the"
                                + " plan 'restart'"));
            }
            return whole
                    ? apply.apply(ServiceSpec.UPDATE)
                    : done(HttpResponse.message(
                            409, "name phases and steps in the plan 'update', which carries out 'deploy'"));
        });
    }

    private static ObjectNode received(String command) {
        return Json.object().put("message", "Received cmd: " + command);
    }

    /** A report of any healthy node, such as {@code topics} of Kafka. */
    private CompletionStage<HttpResponse> report(HttpRequest request, PathParameters at) {
        String name = at.get("report");
        if (!name.matches("[a-z-]{1,40}")) {
            return done(notFound());
        }
        String query = request.query().written().replaceFirst("^[?]", "");
        return service(at).thenCompose(service -> report(service, name, query));
    }

    /** A topic as the Kafka of DC/OS describes it. */
    private CompletionStage<HttpResponse> topic(Service service, String topic) {
        return topic.matches("[A-Za-z0-9._-]{1,249}")
                ? report(service, "topic-state", "topic=" + topic)
                : done(notFound());
    }

    private CompletionStage<HttpResponse> report(Service service, String name, String query) {
        return engine.report(service.state(), name, query).thenApply(reply -> {
            if (reply instanceof Reply.Answer answer) {
                return answer.reason().isEmpty()
                        ? notFound()
                        : answer.yes()
                                ? HttpResponse.json(200, answer.reason())
                                : HttpResponse.message(400, answer.reason());
            }
            return HttpResponse.message(503, "no node answers: " + ((Reply.Unreachable) reply).reason());
        });
    }

    /** What a node has to do; its parameters are in the record, not in the request that names the step. */
    private CompletionStage<HttpResponse> step(String id, Sight sight) {
        return engine.step(id)
                .thenApply(found -> found.filter(at -> sight.sees(at.run().app()))
                        .map(at -> json(
                                200,
                                new NodeOperations.Step(
                                        id,
                                        at.run().app(),
                                        at.step().instance(),
                                        at.step().work().operation(),
                                        at.run().isActive() && at.step().state() == StepRun.State.STARTED,
                                        at.run().operationParameters())))
                        .orElseGet(ServicesApi::notFound));
    }

    static CompletionStage<HttpResponse> done(HttpResponse response) {
        return CompletableFuture.completedStage(response);
    }

    static HttpResponse json(int status, JsonNode json) {
        return HttpResponse.json(status, Json.bytes(json));
    }

    static HttpResponse json(int status, JsonRecord body) {
        return HttpResponse.json(status, JsonCodec.PLAIN.bytes(body));
    }

    /** The DC/OS command line tells this from the 404 of a proxy by its text. */
    static HttpResponse notFound() {
        return HttpResponse.text(404, ELEMENT_NOT_FOUND);
    }
}
