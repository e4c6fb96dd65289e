package io.slipway.topology.network.agent;

import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.runtime.loop.Daemons;
import io.slipway.topology.network.plan.NetworkPlan;
import io.slipway.topology.network.plan.NodeReport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Answers the leader's questions about the network, in front of an agent's API.
 *
 * @param kernelVips whether the agent's virtual IPs may use nftables
 */
public record AgentNetworkApi(AgentNetwork network, boolean kernelVips, HttpHandler next) implements HttpHandler {
    private static final int PROBES_MAX = 16;
    private static final Executor THREADS = work -> Daemons.start("network-report", work);

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        if (!request.path().equals(NodeReport.PATH) || !request.method().equals("POST")) {
            return next.handle(request);
        }
        return CompletableFuture.supplyAsync(() -> answer(request.body()), THREADS);
    }

    private HttpResponse answer(byte[] body) {
        try {
            NodeReport.Question question = NetworkPlan.JSON.read(body, NodeReport.Question.class);
            List<String> obstacles =
                    kernelVips ? List.of() : List.of("its virtual IPs do not use nftables; remove its setting 'vips'");
            return HttpResponse.json(200, NetworkPlan.JSON.bytes(network.report(question, probe(question), obstacles)));
        } catch (IllegalArgumentException e) {
            return HttpResponse.message(400, "the question is not valid: " + e.getMessage());
        } catch (IOException e) {
            return HttpResponse.message(503, "cannot examine this machine: " + e.getMessage());
        }
    }

    /** Tries all at once, and only addresses of the cluster. */
    private Map<String, String> probe(NodeReport.Question question) {
        NetworkPlan plan = network.plan();
        Map<String, CompletableFuture<Optional<String>>> probes = new HashMap<>();
        question.peers().stream()
                .limit(PROBES_MAX)
                .flatMap(host -> plan.peer(host).stream())
                .forEach(peer -> probes.put(
                        peer.host(),
                        CompletableFuture.supplyAsync(
                                () -> network.beginsWireguard(question)
                                        ? Probes.wireguardPort(peer)
                                        : Probes.peer(peer, plan.settings()),
                                THREADS)));
        for (String server : question.servers().stream().limit(PROBES_MAX).toList()) {
            String[] parts = server.split(":", 2);
            if (parts.length == 2
                    && plan.peers().stream()
                            .anyMatch(peer -> peer.address().equals(parts[0])
                                    || peer.subnet().contains(parts[0]))) {
                InetSocketAddress address = new InetSocketAddress(parts[0], Integer.parseInt(parts[1]));
                probes.put(server, CompletableFuture.supplyAsync(() -> Probes.server(address), THREADS));
            }
        }
        Map<String, String> silent = new TreeMap<>();
        probes.forEach((target, probe) -> probe.join().ifPresent(why -> silent.put(target, why)));
        return silent;
    }
}
