package io.slipway.topology.network.leader;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.client.Network;
import io.slipway.http.HttpError;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.http.RetryResponses;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.http.paths.Started;
import io.slipway.http.paths.Target;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.RecordFields;
import io.slipway.marathonapi.ApiError;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.text.Cidr;
import io.slipway.topology.network.plan.NetworkPlan;
import io.slipway.topology.network.plan.NetworkSettings;
import io.slipway.topology.network.plan.NodeReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** {@code /slipway/v1/network}: the container network, closed teams and shares. Thread-safe. */
public final class NetworkApi {
    private static final String PREFIX = "/slipway/v1/network";
    private static final Duration TICK = Duration.ofMillis(200);
    private static final int READERS = 4;
    private static final int QUEUED = 32;

    private static final Routes<NetworkApi> ROUTES = Routes.of(
            Route.of(
                            "getNetwork",
                            "GET",
                            PREFIX,
                            Need.VIEW,
                            "Returns the settings of the container network, and the shares.")
                    .shows(Shows.OWN)
                    .returns(200, Network.Status.class)
                    .by((api, request, path) -> answer(Runnable::run, () -> api.status(request, List.of()))),
            Route.of(
                            "changeNetwork",
                            "PATCH",
                            PREFIX,
                            Need.ADMINISTER,
                            "Switches the container network, or closes teams and ports.")
                    .reads(Network.Update.class)
                    .returns(200, Network.Status.class)
                    .by((api, request, path) -> answer(api.worker, () -> api.change(request))),
            Route.of(
                            "listNetworkNodes",
                            "GET",
                            PREFIX + "/nodes",
                            Need.VIEW,
                            "Asks each agent whether the network works.")
                    .shows(Shows.NO_DEFINITIONS)
                    .query(Parameter.flag("probe", "Send packets of the full size through the tunnel."))
                    .returns(200, Network.Agents.class)
                    .by((api, request, path) -> answer(
                            api.readers, () -> api.nodes(query(request, "probe").equals("true")))),
            Route.of(
                            "listNetworkRefusals",
                            "GET",
                            PREFIX + "/refusals",
                            Need.VIEW,
                            "Lists the connections that closed teams and ports refuse.")
                    .shows(Shows.OWN)
                    .returns(200, Network.Refusals.class)
                    .by((api, request, path) ->
                            answer(api.readers, () -> new Explanations(api.survey, Sight.of(request)).refusals())),
            Route.of("checkNetwork", "GET", PREFIX + "/check", Need.VIEW, "Says whether one workload reaches another.")
                    .shows(Shows.OWN)
                    .query(
                            Parameter.text("from", "A path, a team or OUTSIDE."),
                            Parameter.text("to", "A path or an address, with a port after a colon."))
                    .returns(200, Network.Check.class)
                    .by((api, request, path) -> answer(
                            api.readers,
                            () -> new Explanations(api.survey, Sight.of(request))
                                    .check(query(request, "from"), query(request, "to")))),
            Route.of(
                            "changeNetworkShare",
                            "POST",
                            PREFIX + "/shares/{path...}",
                            Need.CHANGE,
                            "Shares a path with other teams, or ends that.")
                    .about(Target.parameter("path"))
                    .reads(Network.ShareChange.class)
                    .returns(200, Network.Status.class)
                    .by((api, request, path) -> answer(api.readers, () -> api.share("/" + path.get("path"), request))),
            Route.of(
                            "awaitNetworkPlan",
                            "GET",
                            NetworkPlan.PATH,
                            Need.NODE,
                            "Waits for a change of the network's plan.")
                    .by((api, request, path) -> api.network
                            .since(query(request, "since"))
                            .thenApply(page -> page.isPresent()
                                    ? HttpResponse.json(200, page.get())
                                    : HttpResponse.message(
                                            503, "this master has no plan yet; try again in a moment"))));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("network", PREFIX).serves(ROUTES);

    private final ClusterNetwork network;
    private final Survey survey;
    private final EventLog events;
    private final BooleanSupplier allPorts;
    private final ExecutorService worker = threads("network", 1);
    private final ExecutorService readers = threads("network-reader", READERS);

    private NetworkApi(Survey survey, EventLog events, BooleanSupplier allPorts) {
        this.network = survey.network();
        this.survey = survey;
        this.events = events;
        this.allPorts = allPorts;
    }

    /**
     * Starts to publish plans and to watch the agents.
     *
     * @param context has the loop of {@code network}
     * @param allPorts whether short names lead to all ports
     */
    public static Started start(
            ComponentContext context,
            ClusterNetwork network,
            Function<String, CompletionStage<Optional<HttpHandler>>> agents,
            BooleanSupplier allPorts) {
        NetworkApi api = new NetworkApi(new Survey(network, agents, context.clock()), context.events(), allPorts);
        Upkeep upkeep = new Upkeep(api.survey, api.worker);
        EventLoop.Timer timer = context.loop().every(TICK, () -> {
            network.tick();
            upkeep.tick();
        });
        Router router = ROUTES.router(api)
                .onFailure(IllegalArgumentException.class, HttpError.as(400))
                .onFailure(NotLeadingException.class, RetryResponses::unavailable)
                .onFailure(RejectedExecutionException.class, RetryResponses::unavailable);
        return Started.serving(router).withHealth(upkeep::health).withClose(() -> {
            timer.cancel();
            network.withdraw();
            api.worker.shutdownNow();
            api.readers.shutdownNow();
        });
    }

    private static ExecutorService threads(String name, int number) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                number, number, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(QUEUED), Daemons.named(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    private Network.Status status(HttpRequest request, List<String> warnings) {
        NetworkPlan plan = network.plan();
        NetworkSettings settings = plan.settings();
        Sight sight = Sight.of(request);
        return new Network.Status(
                settings.containers(),
                allPorts.getAsBoolean(),
                settings.teams().word(),
                settings.ports().mode().word(),
                settings.ports().open().stream()
                        .map(range -> range.begin() + (range.size() > 1 ? "-" + range.end() : ""))
                        .toList(),
                settings.range().toString(),
                settings.mtu(),
                settings.wireguard(),
                settings.trusted().stream().map(Cidr::toString).toList(),
                plan.peers().size(),
                plan.shares().stream()
                        .filter(share -> sight.sees(share.path())
                                || share.guest() == 0
                                || (sight.sees("/" + share.with()) && AppWishes.isAlive(share, plan)))
                        .map(share -> new Network.Share(
                                share.path(),
                                share.with(),
                                share.ports(),
                                share.byLabel(),
                                AppWishes.isAlive(share, plan)))
                        .toList(),
                warnings);
    }

    private Network.Status change(HttpRequest request) {
        NetworkSettings before = network.settings();
        Network.Status after = status(
                request, new Switches(survey, network).apply(new NetworkChange(body(request, Network.Update.class))));
        if (!before.equals(network.settings())) {
            events.log(
                    "network-changed",
                    "reason",
                    "the container network is " + (after.containers() ? "on" : "off") + "; teams: " + after.teams()
                            + "; ports: " + after.ports());
        }
        return after;
    }

    /** Waits for the agents with tasks at that path, so the share is in effect when the answer comes. */
    private Network.Status share(String path, HttpRequest request) {
        ShareChange change = new ShareChange(body(request, Network.ShareChange.class));
        List<String> warnings = new ArrayList<>(change.narrowed(path, network.shares()));
        network.change(state -> change.applyTo(state, path, network.plan())).join();
        Explanations now = new Explanations(survey, Sight.ALL);
        warnings.addAll(
                change.body().remove()
                        ? List.of()
                        : now.misses(path, change.body().ports()));
        if (!network.peers().isEmpty()) {
            warnings.addAll(Survey.Lag.lines(survey.awaitPlan(now.agentsOf(path))));
        }
        return status(request, warnings);
    }

    private Network.Agents nodes(boolean probe) {
        NetworkPlan plan = network.plan();
        List<Survey.Answer> answers = survey.ask(survey.agents(), plan.settings(), probe, false);
        Map<String, List<String>> problems = survey.problems(answers);
        return new Network.Agents(answers.stream()
                .map(one -> new Network.Agent(
                        one.host(),
                        plan.peer(one.host())
                                .map(peer -> peer.subnet().toString())
                                .orElse(""),
                        one.report().map(NodeReport::containers).orElse(0),
                        survey.isCurrent(one),
                        problems.getOrDefault(one.host(), List.of())))
                .toList());
    }

    private static String query(HttpRequest request, String name) {
        return request.query().first(name).orElse("");
    }

    /** A misspelt field is refused: without its ports, a share would open all. */
    private static <T extends Record> T body(HttpRequest request, Class<T> type) {
        JsonNode body = ParsedBody.take(request, JsonNode.class, Json::parse);
        RecordFields.unknownAtTop(body, type).forEach(field -> {
            throw ApiError.badRequest(field.inWords());
        });
        return JsonCodec.PLAIN.read(body, type);
    }

    private static CompletionStage<HttpResponse> answer(Executor threads, Supplier<?> work) {
        return CompletableFuture.completedFuture(work)
                .thenApplyAsync(Supplier::get, threads)
                .thenApply(value -> HttpResponse.json(200, JsonCodec.PLAIN.bytes(value)));
    }
}
