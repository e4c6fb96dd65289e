package io.slipway.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.certificates.AgentsCa;
import io.slipway.certificates.CertificateException;
import io.slipway.certificates.CertificateRequest;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Peer;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.tls.NodeTls;
import io.slipway.json.Json;
import io.slipway.membership.RetryResponses;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.config.Setting;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.pem.Pem;
import io.slipway.runtime.time.Clock;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The API where agents get certificates, and operators create the tokens for that. Thread-safe.
 *
 * <ul>
 *   <li>{@code GET /system/v1/join}: the certificates of the cluster's authorities, without authentication.
 *   <li>{@code POST /system/v1/join} with {@code {"token","csr"}}: issues a certificate in exchange for a token.
 *   <li>{@code POST /system/v1/renew} with {@code {"csr"}}: renews the certificate with which the agent connects.
 *   <li>{@code POST /system/v1/join-tokens} with {@code {"role":"agent","expires":"1h","name"}}, {@code GET
 *       /system/v1/join-tokens}, {@code DELETE /system/v1/join-tokens/<id>}: the tokens.
 *   <li>{@code POST /system/v1/revoked-agents} with {@code {"name"}}: revokes the certificates of that agent; {@code
 *       GET}: all agents with revoked certificates.
 * </ul>
 */
public final class JoinApi implements HttpHandler {
    /** Where agents join. */
    public static final String JOIN = "/system/v1/join";

    /** Where they renew their certificates. */
    public static final String RENEW = "/system/v1/renew";

    /** The tokens. */
    public static final String TOKENS = "/system/v1/join-tokens";

    /** Agents whose certificates are revoked. */
    public static final String REVOKED = "/system/v1/revoked-agents";

    /** What it serves. Authorities and renewals do not need the log, so followers answer these themselves. */
    public static final Component COMPONENT = Component.of("admission", JOIN, RENEW, TOKENS, REVOKED)
            .serves("GET POST", JOIN, Need.OPEN, "an agent's first certificate; its token is checked there")
            .serves("", TOKENS + "/**", Need.ADMINISTER, "tokens with which agents join")
            .serves("POST", RENEW, Need.NODE, "an agent's next certificate")
            .serves("GET POST", REVOKED, Need.OPERATE, "agents whose certificates are revoked")
            .followers("", RENEW, Follower.HERE)
            .followers("GET", JOIN, Follower.HERE)
            .measured("/system/v1");

    /** Has the {@code cluster-id} in the response with the authorities, whose certificates may lack it. */
    static final String CLUSTER_HEADER = "Slipway-Join-Cluster";

    private static final Logger LOG = LoggerFactory.getLogger(JoinApi.class);
    private static final Setting<Duration> EXPIRES = Setting.duration("expires", "")
            .only("a time span up to 30d such as 1h", span -> span.compareTo(Admission.VALIDITY_MAX) <= 0);

    private final Admission admission;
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
    public JoinApi(Admission admission, NodeTls tls, Path folder, Duration validity, Clock clock) {
        this.admission = admission;
        this.tls = tls;
        this.folder = folder;
        this.validity = validity;
        this.clock = clock;
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        try {
            return route(request).exceptionally(JoinApi::failed);
        } catch (CertificateException | IllegalArgumentException e) {
            return answer(HttpResponse.message(400, String.valueOf(e.getMessage())));
        } catch (UncheckedIOException e) {
            LOG.error("the key of the agents' authority cannot be read", e);
            return answer(HttpResponse.message(500, "this master cannot sign certificates; see its log"));
        }
    }

    private CompletionStage<HttpResponse> route(HttpRequest request) {
        String what = request.method() + " " + request.path();
        if (what.equals("GET " + JOIN)) {
            HttpResponse.Full authorities = HttpResponse.text(
                    200,
                    Pem.text(tls.root())
                            + Pem.text(tls.authority(Peer.Role.MASTER))
                            + Pem.text(tls.authority(Peer.Role.AGENT)));
            return answer(authorities.withHeaders(
                    authorities.headers().with(CLUSTER_HEADER, tls.self().cluster())));
        }
        if (what.equals("POST " + JOIN)) {
            return join(Json.parse(request.body()));
        }
        if (what.equals("POST " + RENEW)) {
            return answer(renew(request.peer(), Json.parse(request.body())));
        }
        if (what.equals("POST " + TOKENS)) {
            return createToken(Json.parse(request.body()));
        }
        if (what.equals("GET " + TOKENS)) {
            return admission.list().thenApply(this::list);
        }
        if (what.startsWith("DELETE " + TOKENS + "/")) {
            String id = request.path().substring(TOKENS.length() + 1);
            return admission
                    .revoke(id)
                    .thenApply(known -> known
                            ? HttpResponse.message(200, "join token " + id + " was revoked")
                            : HttpResponse.message(404, "there is no join token '" + id + "'"));
        }
        if (what.equals("POST " + REVOKED)) {
            return revoke(Json.parse(request.body()).path("name").asText());
        }
        if (what.equals("GET " + REVOKED)) {
            return admission.revokedAgents().thenApply(JoinApi::revoked);
        }
        return answer(HttpResponse.message(
                405,
                "expected GET or POST of " + JOIN + ", " + TOKENS + " and " + REVOKED + ", POST of " + RENEW
                        + ", or DELETE of " + TOKENS + "/<id>"));
    }

    private CompletionStage<HttpResponse> revoke(String name) {
        Peer agent = new Peer(tls.self().cluster(), Peer.Role.AGENT, name);
        return admission.revokeAgent(name).thenApply(admitted -> {
            LOG.info("the certificates of {} are revoked", agent);
            return json(200, Json.object().put("name", name).put("admitted", admitted));
        });
    }

    private static HttpResponse revoked(List<RevokedAgent> agents) {
        ObjectNode all = Json.object();
        ArrayNode list = all.putArray("agents");
        agents.forEach(agent -> list.addObject()
                .put("name", agent.name())
                .put("key", agent.key())
                .put("revoked_at", agent.at().toString()));
        return json(200, all);
    }

    private CompletionStage<HttpResponse> join(JsonNode body) {
        CertificateRequest request = CertificateRequest.read(body.path("csr").asText());
        Peer agent = agent(request);
        return admission
                .admit(body.path("token").asText(), agent.name(), request.keyFingerprint())
                .thenApply(verdict -> {
                    if (verdict instanceof Admission.Refused refused) {
                        LOG.warn("{} is not admitted: {}", agent, refused.why());
                        return HttpResponse.message(401, refused.why());
                    }
                    LOG.info("{} is admitted, with the key {}", agent, request.keyFingerprint());
                    return sign(request, agent.name());
                });
    }

    private HttpResponse renew(Optional<Peer> client, JsonNode body) {
        if (client.isEmpty() || client.get().role() != Peer.Role.AGENT) {
            return HttpResponse.message(
                    client.isEmpty() ? 401 : 403,
                    "an agent renews its certificate over a connection with the current one");
        }
        CertificateRequest request = CertificateRequest.read(body.path("csr").asText());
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
        String cluster = tls.self().cluster();
        return named.filter(
                        peer -> peer.role() == Peer.Role.AGENT && peer.cluster().equals(cluster))
                .orElseThrow(() -> new IllegalArgumentException("the request is for " + request.identities()
                        + "; expected one slipway://" + cluster + "/agent/<hostname>"));
    }

    /** Masters connect to an agent by its hostname, so the certificate is valid for that host only. */
    private HttpResponse sign(CertificateRequest request, String name) {
        String chain = AgentsCa.load(folder, tls.self().cluster(), clock).sign(request, name, List.of(name), validity);
        return json(200, Json.object().put("certificate", chain));
    }

    private CompletionStage<HttpResponse> createToken(JsonNode body) {
        String role = body.path("role").asText(Peer.Role.AGENT.word());
        if (!role.equals(Peer.Role.AGENT.word())) {
            return answer(HttpResponse.message(
                    400,
                    "role '" + role + "': expected agent; certificates of masters are issued when the cluster is"
                            + " installed"));
        }
        String expires = body.path("expires").asText("1h");
        Duration span;
        try {
            span = EXPIRES.reader().apply(expires);
        } catch (IllegalArgumentException e) {
            return answer(HttpResponse.message(400, "expires '" + expires + "': expected " + EXPIRES.expected()));
        }
        Optional<String> name = Optional.ofNullable(body.get("name")).map(JsonNode::asText);
        name.ifPresent(only -> new Peer(tls.self().cluster(), Peer.Role.AGENT, only));
        return admission.make(name, span).thenApply(made -> {
            LOG.info(
                    "{} was created, valid until {}", made.token(), made.token().expires());
            return json(
                    201,
                    json(made.token()).put("token", made.text()).put("ca_fingerprint", Pem.fingerprint(tls.root())));
        });
    }

    private HttpResponse list(List<JoinToken> tokens) {
        ObjectNode all = Json.object();
        ArrayNode list = all.putArray("tokens");
        tokens.forEach(token -> list.add(json(token)));
        return json(200, all);
    }

    private ObjectNode json(JoinToken token) {
        ObjectNode json = Json.object()
                .put("id", token.id())
                .put("role", Peer.Role.AGENT.word())
                .put("made", token.made().toString())
                .put("expires", token.expires().toString());
        token.name().ifPresent(name -> json.put("name", name));
        token.use()
                .ifPresent(use ->
                        json.put("used_by", use.name()).put("used_at", use.at().toString()));
        boolean expired = !clock.now().isBefore(token.expires());
        return json.put("state", token.use().isPresent() ? "used" : expired ? "expired" : "valid");
    }

    private static HttpResponse json(int status, JsonNode tree) {
        return HttpResponse.json(status, tree.toString());
    }

    private static HttpResponse failed(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        String why = String.valueOf(cause.getMessage());
        if (cause instanceof NotLeadingException) {
            return RetryResponses.notLeading(why);
        }
        if (cause instanceof RejectedExecutionException || cause instanceof IllegalStateException) {
            return HttpResponse.message(429, why);
        }
        if (cause instanceof CertificateException || cause instanceof IllegalArgumentException) {
            return HttpResponse.message(400, why);
        }
        throw new CompletionException(cause);
    }

    private static CompletionStage<HttpResponse> answer(HttpResponse response) {
        return CompletableFuture.completedFuture(response);
    }
}
