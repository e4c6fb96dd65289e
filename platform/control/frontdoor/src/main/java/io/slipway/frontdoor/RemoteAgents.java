package io.slipway.frontdoor;

import io.slipway.http.BearerToken;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.http.RecentTransports;
import io.slipway.master.http.MasterAccess;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.agent.AgentInfo;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.net.ssl.SSLContext;

/**
 * Forwards requests to agents in other processes, at the address with which they registered. Agents authenticate this
 * master by the join token or by its certificate. Thread-safe.
 *
 * <p>A response is received completely before it is returned, so that a slow client cannot make this process buffer
 * more than {@value #ANSWER_BYTES_MAX} bytes. A longer one is refused with 502.
 */
public final class RemoteAgents implements AgentRoutes {
    static final int ANSWER_BYTES_MAX = 32 << 20;
    private static final int TRANSPORTS_MAX = 32;

    /** Headers of one connection (RFC 9110 section 7.6.1), and those that identify client and server. */
    private static final Set<String> NOT_FORWARDED = Set.of(
            "connection", "keep-alive", "te", "trailer", "upgrade", "host", "authorization", "origin", "referer");

    private final MasterAccess master;
    private final Optional<BearerToken> token;
    private final String scheme;
    private final RecentTransports transports;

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
        this.transports = new RecentTransports(
                address -> new NetworkTransport(
                        address, NetworkTransport.CONNECT_TIMEOUT, NetworkTransport.ANSWER_TIMEOUT, tls),
                TRANSPORTS_MAX);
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
        HttpTransport transport = transports.to(address);
        return request -> ask(address, transport, request);
    }

    private CompletionStage<HttpResponse> ask(URI address, HttpTransport transport, HttpRequest request) {
        Headers headers = Headers.gather(to -> request.headers().forEach((name, value) -> {
            String lower = name.toLowerCase(Locale.ROOT);
            if (!NOT_FORWARDED.contains(lower) && !lower.startsWith("sec-")) {
                to.accept(name, value);
            }
        }));
        Answer answer = new Answer(address);
        HttpTransport.StreamHandle handle = transport.stream(
                request.withHeaders(token.map(secret -> secret.addTo(headers)).orElse(headers)), answer);
        answer.tooLong.thenRun(handle::close);
        return answer.whole;
    }

    /** Receives one response. */
    private static final class Answer implements HttpTransport.StreamListener {
        final CompletableFuture<HttpResponse> whole = new CompletableFuture<>();
        final CompletableFuture<Boolean> tooLong = new CompletableFuture<>();
        private final URI address;
        private final ByteArrayOutputStream body = new ByteArrayOutputStream();
        private int status;
        private Headers headers = Headers.NONE;

        Answer(URI address) {
            this.address = address;
        }

        @Override
        public void onHeaders(int newStatus, Headers newHeaders) {
            status = newStatus;
            headers = newHeaders;
        }

        @Override
        public void onBytes(byte[] piece) {
            if (body.size() + piece.length > ANSWER_BYTES_MAX) {
                tooLong.complete(true);
                whole.complete(HttpResponse.message(
                        502,
                        "the agent's response is longer than " + ANSWER_BYTES_MAX + " bytes; send the request to the"
                                + " agent itself at " + address + ", with the join token as a bearer token"));
                return;
            }
            body.writeBytes(piece);
        }

        @Override
        public void onEnd(String failure) {
            whole.complete(
                    failure.isEmpty()
                            ? new HttpResponse.Full(status, headers, body.toByteArray())
                            : HttpResponse.message(502, "the agent at " + address + " cannot be reached: " + failure));
        }
    }
}
