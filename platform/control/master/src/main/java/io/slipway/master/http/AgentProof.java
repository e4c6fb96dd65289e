package io.slipway.master.http;

import io.slipway.http.BearerToken;
import io.slipway.http.HttpRequest;
import io.slipway.http.Peer;
import java.util.Optional;

/** How an agent in another process authenticates itself. Thread-safe. */
public sealed interface AgentProof {
    /** Why a request is not from a valid agent, with a solution; empty if it is. */
    Optional<Refusal> refusal(HttpRequest request);

    /** Why the agent cannot register as {@code hostname}; empty if it can. */
    Optional<Refusal> refusal(HttpRequest request, String hostname);

    /** Identifies the agent, so that no other one can use its session. Constant for each agent. */
    String caller(HttpRequest request);

    /** A refusal: 401 without plausible credentials, otherwise 403. */
    record Refusal(int status, String problem, String remedy) {}

    /** All agents share one secret. */
    record SharedToken(BearerToken token) implements AgentProof {
        private static final String REMEDY =
                "set the agent's join-token to the value that the masters have, and restart it";

        @Override
        public Optional<Refusal> refusal(HttpRequest request) {
            return switch (token.shownIn(request.headers())) {
                case RIGHT -> Optional.empty();
                case NONE -> Optional.of(new Refusal(401, "the request has no join token", REMEDY));
                case WRONG -> Optional.of(new Refusal(401, "the request's join token is not this cluster's", REMEDY));
            };
        }

        @Override
        public Optional<Refusal> refusal(HttpRequest request, String hostname) {
            return Optional.empty();
        }

        @Override
        public String caller(HttpRequest request) {
            return "";
        }
    }

    /** Each agent has its own certificate, which contains its host name. */
    record Certificate() implements AgentProof {
        @Override
        public Optional<Refusal> refusal(HttpRequest request) {
            Optional<Peer> peer = request.peer();
            if (peer.isEmpty()) {
                return Optional.of(new Refusal(
                        401, "the agent's request has no client certificate", "set its tls-folder, and restart it"));
            }
            return peer.get().role() == Peer.Role.AGENT
                    ? Optional.empty()
                    : Optional.of(new Refusal(
                            403,
                            "this is the certificate of " + peer.get() + ", which is not an agent",
                            "use the node's own certificate for the role agent"));
        }

        @Override
        public Optional<Refusal> refusal(HttpRequest request, String hostname) {
            String name = request.peer().map(Peer::name).orElse("");
            return name.equals(hostname)
                    ? Optional.empty()
                    : Optional.of(new Refusal(
                            403,
                            "the certificate of agent '" + name + "' is not valid for the host name '" + hostname + "'",
                            "set hostname to '" + name + "', or let the agent join again with a new token"));
        }

        @Override
        public String caller(HttpRequest request) {
            return request.peer().map(Peer::address).orElse("");
        }
    }
}
