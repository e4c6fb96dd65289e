package io.slipway.master.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.json.LaterMessageException;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.mesoswire.Format;
import io.slipway.mesoswire.Refusal;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent protocol over HTTP, for agents in other processes; modelled on Mesos' scheduler API. Thread-safe.
 *
 * <ul>
 *   <li>{@code POST /api/v1/agent} with a REGISTER starts a session. The response is 200 with {@code Mesos-Stream-Id}
 *       and a stream of RecordIO messages to the agent, which lasts as long as the session. The master's PINGs are its
 *       heartbeats.
 *   <li>The agent sends all other messages to the same path with that {@code Mesos-Stream-Id}, as
 *       {@code {"type":"MESSAGES","sequence":N,"messages":[...]}}; the response is 202. N counts these requests from 1.
 *       A repeated or skipped number gets 409 and ends the session, because every message must arrive once and in
 *       order. {@code "over":true} marks the last request.
 *   <li>{@code GET} on the same path returns 204 if the master leads. Agents use it when their master does not respond.
 *   <li>An unknown or ended session gets 404, a master that does not lead responds with 503.
 *   <li>Every request needs the credentials of {@link AgentProof}: the join token as {@code Authorization: Bearer}, or
 *       the agent's own certificate. Without them the response is 401, with those of another agent 403.
 * </ul>
 */
public final class AgentSessions implements HttpHandler {
    private static final Logger LOG = LoggerFactory.getLogger(AgentSessions.class);
    static final String PATH = "/api/v1/agent";

    private final MasterAccess access;
    private final AgentGateway gateway;
    private final AgentProof proof;
    private final AgentTerms.Source terms;
    private final BiConsumer<AgentInfo, String> registering;
    private final Ids ids;
    private final Metrics metrics;
    private final Router router;
    private final Map<String, AgentStream> streams = new ConcurrentHashMap<>();

    /**
     * Serves agent sessions, and passes all other paths to {@code others}.
     *
     * @param gateway receives the sessions
     * @param proof checks the credentials
     * @param terms of the agents that may not describe themselves
     * @param registering gets each agent and the IP address that it connects from, before the gateway does
     */
    public AgentSessions(
            MasterAccess access,
            AgentGateway gateway,
            AgentProof proof,
            AgentTerms.Source terms,
            BiConsumer<AgentInfo, String> registering,
            Ids ids,
            Metrics metrics,
            HttpHandler others) {
        this.access = access;
        this.gateway = gateway;
        this.proof = proof;
        this.terms = terms;
        this.registering = registering;
        this.ids = ids;
        this.metrics = metrics;
        this.router = new Router()
                .on("POST", PATH, (request, parameters) -> authorized(request, this::handleAuthorized))
                .on("GET", PATH, (request, parameters) -> authorized(request, any -> serving()))
                .mount("/", others);
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    private CompletionStage<HttpResponse> authorized(
            HttpRequest request, Function<HttpRequest, CompletionStage<HttpResponse>> then) {
        Optional<AgentProof.Refusal> refusal = proof.refusal(request);
        if (refusal.isPresent()) {
            return CompletableFuture.completedStage(refused(request, refusal.get()));
        }
        return Answers.guarded(() -> then.apply(request));
    }

    private HttpResponse refused(HttpRequest request, AgentProof.Refusal refusal) {
        LOG.warn("refusing an agent at {}: {}", request.remoteAddress(), refusal.problem());
        metrics.count("master.agents.unauthorized");
        HttpResponse.Full answer = HttpResponse.text(refusal.status(), refusal.problem() + "; " + refusal.remedy());
        Headers headers = refusal.status() == 401
                ? answer.headers().with("WWW-Authenticate", "Bearer realm=\"slipway\"")
                : answer.headers();
        return new HttpResponse.Full(refusal.status(), headers, answer.body());
    }

    private CompletionStage<HttpResponse> serving() {
        return Answers.answer(access.presence(new FrameworkId("none")), leading -> HttpResponse.empty(204));
    }

    private CompletionStage<HttpResponse> handleAuthorized(HttpRequest request) {
        JsonNode body = Format.object(request.body());
        try {
            if (MesosJson.type(body).equals("MESSAGES")) {
                return CompletableFuture.completedStage(take(request, body));
            }
            if (!(MesosJson.fromAgent(body) instanceof FromAgent.Register register)) {
                throw new Refusal(400, "A session must start with a message of type REGISTER");
            }
            Optional<AgentProof.Refusal> refusal =
                    proof.refusal(request, register.info().hostname());
            if (refusal.isPresent()) {
                return CompletableFuture.completedStage(refused(request, refusal.get()));
            }
            String caller = proof.caller(request);
            return Answers.answer(
                    access.presence(new FrameworkId("none")).thenCompose(leading -> bound(register)), bound -> {
                        access.agentUrls().learn(bound.info(), request);
                        registering.accept(bound.info(), request.remoteAddress());
                        return open(bound, caller);
                    });
        } catch (JsonException e) {
            throw new Refusal(400, "Failed to read the agent's message: " + e.getMessage());
        }
    }

    /** An agent with terms gets them. Unlike others it cannot bring an id from another address. */
    private CompletableFuture<FromAgent.Register> bound(FromAgent.Register register) {
        AgentInfo info = register.info();
        AgentId id = info.id();
        return terms.of(info.hostname()).thenCompose(found -> {
            if (found.isEmpty()) {
                return CompletableFuture.completedFuture(register);
            }
            CompletableFuture<Optional<String>> owner =
                    id == null ? CompletableFuture.completedFuture(Optional.empty()) : access.hostname(id);
            return owner.thenApply(host -> {
                if (host.filter(other -> !other.equals(info.hostname())).isPresent()) {
                    throw new Refusal(
                            403,
                            "agent id " + id + " belongs to '" + host.get() + "', not to '" + info.hostname()
                                    + "'; start this machine without the home folder of another agent");
                }
                return new FromAgent.Register(found.get().imposeOn(info), register.tasks(), register.frameworks());
            });
        });
    }

    private HttpResponse open(FromAgent.Register register, String caller) {
        String id = ids.uuid().toString();
        Headers headers = Headers.of("Content-Type", "application/json", SchedulerApi.STREAM_ID, id);
        return new HttpResponse.Stream(200, headers, sink -> {
            AgentStream stream = new AgentStream(sink, caller, message -> Json.bytes(MesosJson.toAgent(message)));
            streams.put(id, stream);
            sink.onClose(() -> streams.remove(id, stream));
            stream.open(gateway, register);
        });
    }

    /** The messages whose types this version knows. A further REGISTER would evade the checks of the first. */
    private static List<FromAgent> messages(JsonNode body) {
        List<FromAgent> messages = new ArrayList<>();
        for (JsonNode message : body.path("messages")) {
            try {
                messages.add(MesosJson.fromAgent(message));
            } catch (LaterMessageException e) {
                LOG.info("ignoring a message of an agent with a later version: {}", e.getMessage());
            }
        }
        messages.removeIf(FromAgent.Register.class::isInstance);
        return messages;
    }

    private HttpResponse take(HttpRequest request, JsonNode body) {
        String id = request.headers()
                .first(SchedulerApi.STREAM_ID)
                .orElseThrow(() -> new Refusal(
                        400, "Messages of a session should include the '" + SchedulerApi.STREAM_ID + "' header"));
        List<FromAgent> messages = messages(body);
        AgentStream stream = streams.get(id);
        if (stream == null || !stream.isOf(proof.caller(request))) {
            throw new Refusal(404, "Session '" + id + "' has ended; start a new one");
        }
        if (!stream.take(body.path("sequence").asLong(0), messages)) {
            throw new Refusal(
                    409, "Sequence " + body.path("sequence") + " is not the next one, so the session was ended");
        }
        if (body.path("over").asBoolean(false)) {
            stream.end();
        }
        return HttpResponse.empty(202);
    }
}
