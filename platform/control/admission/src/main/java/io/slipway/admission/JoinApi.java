package io.slipway.admission;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.certificates.AgentsCa;
import io.slipway.certificates.CertificateException;
import io.slipway.certificates.CertificateRequest;
import io.slipway.client.JoinToken;
import io.slipway.client.Machine;
import io.slipway.client.Nodes;
import io.slipway.client.Nodes.AgentName;
import io.slipway.client.Nodes.Revocation;
import io.slipway.client.ReusableToken;
import io.slipway.http.HttpError;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.http.Peer;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.tls.NodeTls;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.runtime.config.Setting;
import io.slipway.runtime.pem.Pem;
import io.slipway.runtime.time.Clock;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The API where agents get certificates, and operators create the tokens for that. Thread-safe. */
public final class JoinApi implements HttpHandler {
    /** Where agents join. */
    public static final String JOIN = "/system/v1/join";

    /** Where they renew their certificates. */
    public static final String RENEW = "/system/v1/renew";

    /** The tokens. */
    public static final String TOKENS = "/system/v1/join-tokens";

    /** Agents whose certificates are revoked. */
    public static final String REVOKED = "/system/v1/revoked-agents";

    private static final String REUSABLE = "/system/v1/reusable-join-tokens";
    private static final String MACHINES = "/system/v1/machines";

    private static final Routes<JoinApi> ROUTES = Routes.of(
            Route.of("getAuthorities", "GET", JOIN, Need.OPEN, "Returns the certificates of the cluster's authorities.")
                    .follower(Follower.HERE)
                    .returns(200, "text/plain")
                    .by((api, request, path) -> answer(api.authorities())),
            Route.of("join", "POST", JOIN, Need.OPEN, "Issues an agent's first certificate for a join token.")
                    .reads(Application.class)
                    .returns(200, Issued.class)
                    .by((api, request, path) -> api.join(body(request, Application.class))),
            Route.of("renew", "POST", RENEW, Need.NODE, "Issues an agent's next certificate.")
                    .follower(Follower.HERE)
                    .by((api, request, path) -> answer(api.renew(request.peer(), body(request, Application.class)))),
            Route.of("listJoinTokens", "GET", TOKENS, Need.ADMINISTER, "Lists the tokens with which agents join.")
                    .returns(200, JoinToken.Listing.class)
                    .by((api, request, path) -> api.admission
                            .list()
                            .thenApply(all -> json(
                                    200,
                                    new JoinToken.Listing(all.stream()
                                            .map(token -> MachineApi.token(token, api.clock.now(), "", ""))
                                            .toList())))),
            Route.of("createJoinToken", "POST", TOKENS, Need.ADMINISTER, "Creates a join token.")
                    .reads(JoinToken.Request.class)
                    .returns(201, JoinToken.class)
                    .by((api, request, path) -> api.createToken(body(request, JoinToken.Request.class))),
            Route.of("revokeJoinToken", "DELETE", TOKENS + "/{id}", Need.ADMINISTER, "Revokes a join token.")
                    .returns(200, "Message")
                    .by((api, request, path) -> api.revokeToken(path.get("id"))),
            Route.of("createReusableJoinToken", "POST", REUSABLE, Need.ADMINISTER, "Creates a token for many agents.")
                    .reads(ReusableToken.class)
                    .returns(201, JoinToken.class)
                    .by((api, request, path) ->
                            api.createReusable(new ReusableTokenRequest(body(request, ReusableToken.class)))),
            Route.of("listMachines", "GET", MACHINES, Need.OPERATE, "Lists the agents that used a reusable token.")
                    .returns(200, Machine.Listing.class)
                    .by((api, request, path) -> api.admission
                            .machines()
                            .thenCombine(api.cluster.take(), MachineApi::machines)
                            .thenApply(all -> json(200, all))),
            Route.of("listRevokedAgents", "GET", REVOKED, Need.OPERATE, "Lists the agents with revoked certificates.")
                    .returns(200, Nodes.RevokedAgents.class)
                    .by((api, request, path) -> api.admission.revokedAgents().thenApply(JoinApi::revoked)),
            Route.of("revokeAgent", "POST", REVOKED, Need.OPERATE, "Revokes the certificates of an agent.")
                    .reads(AgentName.class)
                    .returns(200, Revocation.class)
                    .by((api, request, path) ->
                            api.revoke(body(request, AgentName.class).name().orElse(""))));

    /** What it serves. Authorities and renewals do not need the log, so followers answer these themselves. */
    public static final Component COMPONENT = Component.of(
                    "admission", JOIN, RENEW, TOKENS, REVOKED, REUSABLE, MACHINES)
            .serves(ROUTES)
            .measured("/system/v1");

    /** Has the {@code cluster-id} in the response with the authorities, whose certificates may lack it. */
    static final String CLUSTER_HEADER = "Slipway-Join-Cluster";

    private static final Logger LOG = LoggerFactory.getLogger(JoinApi.class);
    private static final Setting<Duration> EXPIRES = Setting.duration("expires", "")
            .only("a time span up to 30d such as 1h", span -> span.compareTo(Admission.VALIDITY_MAX) <= 0);

    private record Application(Optional<String> token, Optional<String> csr) {}

    private record Issued(String certificate) {}

    private final Router router = ROUTES.router(this)
            .onFailure(RejectedExecutionException.class, HttpError.as(429))
            .onFailure(IllegalStateException.class, HttpError.as(429))
            .onFailure(CertificateException.class, HttpError.as(400))
            .onFailure(IllegalArgumentException.class, HttpError.as(400))
            .onFailure(UncheckedIOException.class, JoinApi::cannotSign);
    private final Admission admission;
    private final Census.Source cluster;
    private final NodeTls tls;
    private final Path folder;
    private final Duration validity;
    private final Clock clock;

    /**
     * The API of one master.
     *
     * @param folder the folder with the key of the agents' authority
     * @param validity how long certificates of agents are valid
     */
    public JoinApi(Machines machines, NodeTls tls, Path folder, Duration validity, Clock clock) {
        this.admission = machines.admission();
        this.cluster = machines.cluster();
        this.tls = tls;
        this.folder = folder;
        this.validity = validity;
        this.clock = clock;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    private static <T> T body(HttpRequest request, Class<T> type) {
        return JsonCodec.PLAIN.read(ParsedBody.take(request, JsonNode.class, Json::parse), type);
    }

    private HttpResponse authorities() {
        HttpResponse.Full authorities = HttpResponse.text(
                200,
                Pem.text(tls.root())
                        + Pem.text(tls.authority(Peer.Role.MASTER))
                        + Pem.text(tls.authority(Peer.Role.AGENT)));
        return authorities.withHeaders(
                authorities.headers().with(CLUSTER_HEADER, tls.self().cluster()));
    }

    private CompletionStage<HttpResponse> revokeToken(String id) {
        return admission
                .revoke(id)
                .thenApply(known -> known
                        ? HttpResponse.message(200, "join token " + id + " was revoked")
                        : HttpResponse.message(404, "there is no join token '" + id + "'"));
    }

    private CompletionStage<HttpResponse> revoke(String name) {
        Peer agent = new Peer(tls.self().cluster(), Peer.Role.AGENT, name);
        return admission.revokeAgent(name).thenApply(admitted -> {
            LOG.info("the certificates of {} are revoked", agent);
            return json(200, new Revocation(name, admitted));
        });
    }

    private static HttpResponse revoked(List<RevokedAgent> agents) {
        return json(
                200,
                new Nodes.RevokedAgents(agents.stream()
                        .map(agent -> new Nodes.RevokedAgent(agent.name(), agent.key(), agent.at()))
                        .toList()));
    }

    private CompletionStage<HttpResponse> join(Application body) {
        CertificateRequest request = CertificateRequest.read(body.csr().orElse(""));
        Peer agent = agent(request);
        String token = body.token().orElse("");
        return admission
                .isReusable(token)
                .thenCompose(reusable -> reusable
                        ? cluster.take().thenApply(Census::names)
                        : CompletableFuture.completedFuture(Set.<String>of()))
                .thenCompose(nodes -> admission.admit(token, agent.name(), request.keyFingerprint(), nodes))
                .thenApply(verdict -> {
                    if (verdict instanceof Admission.Refused refused) {
                        LOG.warn("{} is not admitted: {}", agent, refused.why());
                        return HttpResponse.message(401, refused.why());
                    }
                    LOG.info("{} is admitted, with the key {}", agent, request.keyFingerprint());
                    return sign(request, agent.name());
                });
    }

    private HttpResponse renew(Optional<Peer> client, Application body) {
        if (client.isEmpty() || client.get().role() != Peer.Role.AGENT) {
            return HttpResponse.message(
                    client.isEmpty() ? 401 : 403,
                    "an agent renews its certificate over a connection with the current one");
        }
        CertificateRequest request = CertificateRequest.read(body.csr().orElse(""));
        if (!agent(request).equals(client.get())) {
            return HttpResponse.message(403, client.get() + " cannot get the certificate of " + agent(request));
        }
        LOG.info("{} renews its certificate", client.get());
        return sign(request, client.get().name());
    }

    /** The agent that a request is for. */
    private Peer agent(CertificateRequest request) {
        Optional<Peer> named =
                request.identities().size() == 1 ? Peer.of(request.identities().get(0)) : Optional.empty();
        String id = tls.self().cluster();
        return named.filter(
                        peer -> peer.role() == Peer.Role.AGENT && peer.cluster().equals(id))
                .orElseThrow(() -> new IllegalArgumentException("the request is for " + request.identities()
                        + "; expected one slipway://" + id + "/agent/<hostname>"));
    }

    /** Masters connect to an agent by its hostname, so the certificate is valid for that host only. */
    private HttpResponse sign(CertificateRequest request, String name) {
        String chain = AgentsCa.load(folder, tls.self().cluster(), clock).sign(request, name, List.of(name), validity);
        return json(200, new Issued(chain));
    }

    private CompletionStage<HttpResponse> createToken(JoinToken.Request body) {
        String role = body.role().orElse(Peer.Role.AGENT.word());
        if (!role.equals(Peer.Role.AGENT.word())) {
            return answer(HttpResponse.message(
                    400,
                    "role '" + role + "': expected agent; certificates of masters are issued when the cluster is"
                            + " installed"));
        }
        String expires = body.expires().orElse("1h");
        Duration span;
        try {
            span = EXPIRES.reader().apply(expires);
        } catch (IllegalArgumentException e) {
            return answer(HttpResponse.message(400, "expires '" + expires + "': expected " + EXPIRES.expected()));
        }
        Optional<String> name = body.name();
        name.ifPresent(only -> new Peer(tls.self().cluster(), Peer.Role.AGENT, only));
        return admission.make(name, span).thenApply(this::created);
    }

    private CompletionStage<HttpResponse> createReusable(ReusableTokenRequest body) {
        return admission
                .make(Optional.empty(), body.validity(), Optional.of(body.reuse(cluster)))
                .thenApply(this::created);
    }

    private HttpResponse created(Admission.New made) {
        LOG.info("{} was created, valid until {}", made.token(), made.token().expires());
        return json(201, MachineApi.token(made.token(), clock.now(), made.text(), Pem.fingerprint(tls.root())));
    }

    private static HttpResponse json(int status, Object body) {
        return HttpResponse.json(status, JsonCodec.PLAIN.bytes(body));
    }

    private static HttpResponse cannotSign(UncheckedIOException cause) {
        LOG.error("the key of the agents' authority cannot be read", cause);
        return HttpResponse.message(500, "this master cannot sign certificates; see its log");
    }

    private static CompletionStage<HttpResponse> answer(HttpResponse response) {
        return CompletableFuture.completedFuture(response);
    }
}
