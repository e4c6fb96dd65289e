package io.slipway.routing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.Endpoint;
import io.slipway.endpoints.EndpointPublisher;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class EndpointsApiTest {
    private final EndpointPublisher feed = new EndpointPublisher();
    private final EndpointsApi api = new EndpointsApi(feed, "p");

    private void publish(String id, String label) {
        AppDefinition app = AppDefinition.of(PathId.absolute(id))
                .labels(Map.of(label, "x", "private", "y"))
                .build();
        feed.publish(feed.apps()
                .with(
                        app.id(),
                        new AppEndpoints(
                                app, () -> List.of(new Endpoint("t", "h", List.of(1), Endpoint.State.READY)))));
    }

    private CompletableFuture<HttpResponse.Full> since(String version) {
        return new LoopbackTransport(api).send(HttpRequest.get("/net/v1/endpoints?since=" + version));
    }

    @Test
    void hasOnlyAppsForLoadBalancersAndChangesOnlyWithThem() {
        String first = Json.parse(since("").join().body()).path("version").asText();
        publish("/other", "team");
        assertThat(Json.parse(since("").join().body()).path("version").asText()).isEqualTo(first);
        CompletableFuture<HttpResponse.Full> waiting = since(first);

        publish("/web", "HAPROXY_GROUP");

        JsonNode apps = Json.parse(waiting.join().body()).path("apps");
        assertThat(apps).hasSize(1);
        assertThat(apps.at("/0/labels")).hasToString("{\"HAPROXY_GROUP\":\"x\"}");
        assertThat(apps.at("/0/endpoints"))
                .hasToString("[{\"task\":\"t\",\"host\":\"h\",\"state\":\"READY\",\"weight\":100,\"ports\":[1]}]");
        api.close();
        assertThat(since(first).join().status()).isEqualTo(503);
    }
}
