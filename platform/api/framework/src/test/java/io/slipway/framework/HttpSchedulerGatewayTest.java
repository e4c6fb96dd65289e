package io.slipway.framework;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HttpSchedulerGatewayTest {
    private static final String SUBSCRIBED = "{\"type\":\"SUBSCRIBED\",\"subscribed\":{\"framework_id\":{\"value\":"
            + "\"f1\"},\"heartbeat_interval_seconds\":15,\"master_info\":{\"id\":\"m\"}}}";

    private final SimulatedTime time = new SimulatedTime();
    private final SimulatedLoop loop = time.newLoop("pool");
    private final List<String> asked = new ArrayList<>();
    private final List<HttpTransport.StreamListener> streams = new ArrayList<>();
    private final List<CompletableFuture<HttpResponse.Full>> calls = new ArrayList<>();
    private final List<String> heard = new ArrayList<>();
    private SchedulerGateway.Subscription subscription;

    private record Master(HttpSchedulerGatewayTest test, URI address) implements HttpTransport {
        @Override
        public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
            String stream = request.headers().first("Mesos-Stream-Id").orElse("none");
            test.asked.add(address.getHost() + " " + stream + " " + request.text());
            CompletableFuture<HttpResponse.Full> answer = new CompletableFuture<>();
            test.calls.add(answer);
            return answer;
        }

        @Override
        public StreamHandle stream(HttpRequest request, StreamListener listener) {
            test.asked.add(address.getHost() + " stream");
            test.streams.add(listener);
            return () -> {};
        }
    }

    @BeforeEach
    void subscribe() {
        HttpSchedulerGateway gateway =
                new HttpSchedulerGateway(URI.create("http://door:7070"), uri -> new Master(this, uri), loop);
        FrameworkInfo info = new FrameworkInfo(
                null, "jenkins", "", List.of("jenkins"), Duration.ZERO, true, "", "", "", Set.of(), Map.of());
        subscription = gateway.subscribe(info, Set.of("jenkins"), new SchedulerGateway.Listener() {
            @Override
            public void onEvent(Event event) {
                heard.add(event.getClass().getSimpleName());
            }

            @Override
            public void onClosed(String reason) {
                heard.add(reason);
            }
        });
    }

    private void open(HttpTransport.StreamListener stream) {
        stream.onHeaders(200, Headers.of("Mesos-Stream-Id", "s1"));
        String record = SUBSCRIBED.length() + "\n" + SUBSCRIBED;
        stream.onBytes(record.substring(0, 9).getBytes(StandardCharsets.UTF_8));
        stream.onBytes(record.substring(9).getBytes(StandardCharsets.UTF_8));
        time.settle();
    }

    @Test
    void followsRedirectsToTheLeaderAndSendsCallsInOrder() {
        streams.get(0).onHeaders(307, Headers.of("Location", "//leader:7070/mesos/api/v1/scheduler"));
        streams.get(0).onEnd("");
        time.settle();
        open(streams.get(1));
        subscription.call(new Call.Revive(Set.of()));
        subscription.call(new Call.Suppress(Set.of()));
        time.settle();

        assertThat(heard).containsExactly("Subscribed");
        assertThat(asked).hasSize(3);
        assertThat(asked.get(1)).isEqualTo("leader stream");
        assertThat(asked.get(2)).startsWith("leader s1 ").contains("REVIVE");

        calls.get(0).complete(HttpResponse.empty(202));
        time.settle();
        assertThat(asked.get(3)).contains("SUPPRESS");
    }

    @Test
    void closesTheSubscriptionIfACallFails() {
        open(streams.get(0));
        subscription.call(new Call.Revive(Set.of()));
        calls.get(0).complete(HttpResponse.text(403, "Framework is not subscribed"));
        time.settle();

        assertThat(heard).containsExactly("Subscribed", "Revive failed: 403 Framework is not subscribed");
    }

    @Test
    void closesTheSubscriptionAfterFiveMissedHeartbeats() {
        open(streams.get(0));
        time.advance(Duration.ofSeconds(74));
        assertThat(heard).hasSize(1);
        time.advance(Duration.ofSeconds(2));

        assertThat(heard).last().asString().contains("sends no heartbeats");
    }

    @Test
    void reportsWhyTheMasterRefusedTheSubscription() {
        streams.get(0).onHeaders(403, Headers.NONE);
        streams.get(0).onBytes("task t.1 may not do this".getBytes(StandardCharsets.UTF_8));
        streams.get(0).onEnd("");
        time.settle();

        assertThat(heard).containsExactly("the master answered 403 task t.1 may not do this");
    }
}
