package io.slipway.universe.cassandra.cluster;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.NetworkTransport;
import io.slipway.universe.discovery.AppState;
import io.slipway.universe.discovery.DiscoveryException;
import io.slipway.universe.discovery.Instance;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Asks the other nodes of this app for their reports.
 *
 * @param index of this node's instance
 * @param app as the front door reports it
 */
public record Peers(int index, Supplier<Optional<AppState>> app) {
    private static final String PATH = "/ring";
    private static final int TIMEOUT_SECONDS = 20;

    /**
     * The reports by instance index.
     *
     * @throws DiscoveryException if a node does not answer
     */
    public Map<Integer, NodeReport> reports() throws InterruptedException {
        AppState state = app.get()
                .orElseThrow(() -> new DiscoveryException("the cluster does not know this node's app any more"));
        Map<Integer, NodeReport> reports = new TreeMap<>();
        for (Instance instance : state.instances()) {
            if (instance.index() != index) {
                reports.put(instance.index(), report(instance));
            }
        }
        return reports;
    }

    private static NodeReport report(Instance instance) throws InterruptedException {
        String address =
                "http://" + instance.host() + ":" + instance.port("health").orElse(0);
        String problem;
        try {
            HttpResponse.Full answer = new NetworkTransport(URI.create(address))
                    .send(HttpRequest.get(PATH))
                    .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (answer.status() == 200) {
                return NodeReport.parse(Json.parse(answer.text()));
            }
            problem = answer.text().strip();
        } catch (ExecutionException | TimeoutException | JsonException e) {
            problem = e.toString();
        }
        throw new DiscoveryException("node " + instance.index() + " at " + address + " does not report its state: "
                + problem + "; wait until it serves, or replace it");
    }
}
