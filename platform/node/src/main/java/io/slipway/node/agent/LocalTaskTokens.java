package io.slipway.node.agent;

import io.slipway.agent.Agent;
import io.slipway.agent.AgentConfig;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Peer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/**
 * Authenticates tasks at the API port of {@code slipway up}, whose agents have no ports. The master gets a task's
 * request as {@link TaskTokenAuth} forwards it in a cluster, and all other requests unchanged. Thread-safe.
 */
public final class LocalTaskTokens implements HttpHandler {
    /** The tokens of users are JWTs, and that of the owner has a prefix. */
    private static final Pattern TOKEN = Pattern.compile("\\p{XDigit}+");

    private final HttpHandler master;
    private volatile List<Agent> agents = List.of();
    private volatile List<AgentConfig> configs = List.of();

    public LocalTaskTokens(HttpHandler master) {
        this.master = master;
    }

    /** Accepts the tasks of these agents from now on. Both lists have the same order. */
    public void accept(List<Agent> started, List<AgentConfig> theirConfigs) {
        configs = theirConfigs;
        agents = started;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        Optional<String> token = TaskTokenAuth.token(request.headers()).filter(TOKEN.asMatchPredicate());
        return token.isPresent() ? askFrom(0, token.get(), request) : master.handle(request);
    }

    private CompletionStage<HttpResponse> askFrom(int index, String token, HttpRequest request) {
        if (index == agents.size()) {
            return master.handle(request).thenApply(response -> response);
        }
        Peer agent = new Peer("up", Peer.Role.AGENT, configs.get(index).hostname());
        return agents.get(index)
                .taskWith(token)
                .thenCompose(task -> task.isEmpty()
                        ? askFrom(index + 1, token, request)
                        : master.handle(TaskTokenAuth.forwarded(task, "", request)
                                        .withPeer(agent))
                                .thenApply(response -> response));
    }
}
