package io.slipway.deploy.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.deploy.Caller;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.testing.SimulatedTime;
import java.io.StringWriter;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class OutageRetryTest {
    private final SimulatedTime time = new SimulatedTime();
    private final StringWriter err = new StringWriter();
    private final Caller caller = Caller.of(
            Map.of(), time, time::advance, event -> err.append(event.text()).append("\n"));
    private final List<HttpRequest> asked = new ArrayList<>();
    private Exception failure = new ConnectException("Connection refused");
    private int refused;

    private final SlipwayClient client = new SlipwayClient(
            new HttpTransport() {
                @Override
                public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
                    asked.add(request);
                    return asked.size() <= refused
                            ? CompletableFuture.failedFuture(failure)
                            : CompletableFuture.completedFuture(
                                    HttpResponse.json(200, "{\"version\":\"v\",\"deploymentId\":\"d\"}"));
                }

                @Override
                public StreamHandle stream(HttpRequest request, StreamListener listener) {
                    throw new AssertionError("nobody asks for " + request.path());
                }
            },
            Duration.ofSeconds(30),
            warning -> {},
            time::advance);

    @Test
    void retriesUntilAMasterResponds() {
        refused = 40;

        assertThat(new OutageRetry(caller, Duration.ofMinutes(1))
                        .retry(client::info)
                        .version())
                .isEqualTo("v");
        assertThat(err.toString())
                .containsOnlyOnce("no master responds")
                .contains("retrying for up to 60 s")
                .endsWith("slipway: the cluster responds again\n");
    }

    @Test
    void stopsRetryingAfterTheTimeoutOrAtFinalErrors() {
        refused = Integer.MAX_VALUE;

        assertThatThrownBy(() -> new OutageRetry(caller, Duration.ofSeconds(10)).retry(client::info))
                .isInstanceOf(ClientException.class)
                .hasMessageContaining("Connection refused");
        assertThat(asked).hasSize(11);

        asked.clear();
        failure = new UnknownHostException("no-such-host");
        assertThatThrownBy(() -> new OutageRetry(caller, Duration.ofSeconds(10)).retry(client::info))
                .isInstanceOf(ClientException.class);
        assertThat(asked).hasSize(1);
    }

    @Test
    void archivesAreCreatedOnce() {
        refused = 12;
        OutageRetry outageRetry = new OutageRetry(caller, Duration.ofMinutes(5));

        assertThat(client.apps()
                        .replace(List.of(Json.object().with("id", "/a")), false, outageRetry::hasTimeLeft)
                        .deploymentId())
                .isEqualTo("d");
        Set<String> keys = new HashSet<>();
        asked.forEach(
                request -> keys.add(request.headers().first("Idempotency-Key").orElseThrow()));
        assertThat(asked).hasSize(13);
        assertThat(keys).hasSize(1);
    }
}
