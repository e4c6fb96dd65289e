package io.slipway.frontdoor;

import io.slipway.http.BearerToken;
import io.slipway.http.Forwarding;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.http.ResponseReader;
import io.slipway.master.http.MasterAccess;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.runtime.codes.ErrorCode;
import io.slipway.runtime.loop.Failures;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Forwards requests to agents in other processes, at the address with which they registered. Agents authenticate this
 * master by the join token or by its certificate. Thread-safe.
 */
public final class RemoteAgents implements AgentRoutes {

    private final MasterAccess master;
    private final Optional<BearerToken> token;
    private final String scheme;
    private final Optional<SSLContext> tls;
    private @Nullable NetworkTransport shared;

    /**
     * Routes to the agents of a master.
     *
     * @param token authenticates this master, if agents do not use certificates
     * @param tls the certificates of this master and of agents, if they do
     */
    public RemoteAgents(MasterAccess master, Optional<BearerToken> token, Optional<SSLContext> tls) {
        this.master = master;
        this.token = token;
        this.scheme = tls.isPresent() ? "https" : "http";
        this.tls = tls;
    }

    /** One client for all agents: each is asked every few seconds, and keeps its connection. */
    private synchronized HttpTransport transport(URI address) {
        if (shared == null) {
            shared = new NetworkTransport(
                    address, NetworkTransport.CONNECT_TIMEOUT, NetworkTransport.ANSWER_TIMEOUT, tls);
        }
        return shared.to(address);
    }

    @Override
    public CompletionStage<Optional<HttpHandler>> find(String id) {
        if (id.isEmpty()) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        return master.agent(new AgentId(id))
                .handle((agent, notLeading) ->
                        notLeading != null ? Optional.of(RemoteAgents::noLeader) : agent.map(this::handler));
    }

    @Override
    public CompletionStage<Optional<HttpHandler>> find(AgentInfo agent) {
        return CompletableFuture.completedStage(Optional.of(handler(agent)));
    }

    private static CompletionStage<HttpResponse> noLeader(HttpRequest request) {
        return CompletableFuture.completedStage(HttpResponse.message(
                503, "this master is not the leader, so it does not know the agents; try again in a moment"));
    }

    private HttpHandler handler(AgentInfo agent) {
        String host = agent.hostname().contains(":") ? "[" + agent.hostname() + "]" : agent.hostname();
        URI address = URI.create(scheme + "://" + host + ":" + agent.port());
        HttpTransport transport = transport(address);
        return request -> ask(address, transport, request);
    }

    private CompletionStage<HttpResponse> ask(URI address, HttpTransport transport, HttpRequest request) {
        Headers headers = Forwarding.toNode(request.headers()).without("authorization"::equals);
        return ResponseReader.forward(
                        transport,
                        request.withHeaders(
                                token.map(secret -> secret.addTo(headers)).orElse(headers)))
                .exceptionally(failure -> HttpResponse.error(
                        502,
                        NetworkTransport.isAboutCertificate(failure)
                                ? ErrorCode.CERTIFICATE_REFUSED
                                : ErrorCode.BAD_GATEWAY,
                        "the agent at " + address
                                + (Failures.cause(failure) instanceof ResponseReader.TooLongException
                                        ? " must be asked directly: "
                                        : " cannot be reached: ")
                                + Failures.cause(failure).getMessage()));
    }
}
