package io.slipway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MemoryGateTest {
    private static final long SHARE = 10 << 20;

    /** The requests in progress, in order of arrival. */
    private final List<CompletableFuture<HttpResponse>> inside = new ArrayList<>();

    private final MemoryGate gate = gate(Duration.ofMinutes(5));

    private MemoryGate gate(Duration patience) {
        return new MemoryGate(
                request -> {
                    CompletableFuture<HttpResponse> answer = new CompletableFuture<>();
                    inside.add(answer);
                    return answer;
                },
                SHARE,
                patience,
                Runnable::run);
    }

    /** A request that is estimated to need this much memory. */
    private static HttpRequest costs(int mib) {
        return HttpRequest.json("POST", "/v2/apps", "[\"" + "x".repeat(mib * (1 << 20) / 3) + "\"]");
    }

    private static CompletableFuture<? extends HttpResponse> ask(MemoryGate gate, HttpRequest request) {
        return gate.handle(request).toCompletableFuture();
    }

    @Test
    void onlyHeavyRequestsWaitForMemory() {
        var first = ask(gate, costs(6));
        var second = ask(gate, costs(6));
        var third = ask(gate, costs(2));
        assertThat(inside).hasSize(1);
        ask(gate, HttpRequest.get("/v2/info"));
        ask(gate, HttpRequest.json("POST", "/v2/apps", "{}"));
        assertThat(inside).as("light requests").hasSize(3);

        inside.get(0).complete(HttpResponse.empty(204));
        assertThat(first).isCompleted();
        assertThat(inside).as("both run together").hasSize(5);
        inside.forEach(answer -> answer.complete(HttpResponse.empty(204)));
        assertThat(second).isCompleted();
        assertThat(third).isCompleted();
        ask(gate, costs(9));
        assertThat(inside).as("all memory was released").hasSize(6);
    }

    @Test
    void refusesRequestsThatHaveWaitedTooLong() throws Exception {
        MemoryGate hasty = gate(Duration.ofMillis(1));
        var first = ask(hasty, costs(9));
        HttpResponse late = ask(hasty, costs(9)).get(Await.seconds(), TimeUnit.SECONDS);
        assertThat(late.status()).isEqualTo(429);
        assertThat(late.headers().first("Retry-After")).contains("1");
        assertThat(first).isNotDone();
        inside.get(0).complete(HttpResponse.empty(204));
        ask(hasty, costs(9));
        assertThat(inside).as("no memory is reserved for the refused request").hasSize(2);
    }

    @Test
    void refusesRequestsAboveTheWholeLimit() {
        HttpResponse answer = ask(gate, costs(11)).join();
        assertThat(answer.status()).isEqualTo(413);
        assertThat(((HttpResponse.Full) answer).text()).contains("would need about 11 MiB", "the limit is 10 MiB");
        assertThat(inside).isEmpty();
    }

    @Test
    void assumesThatListsAreLargeUntilTheFirstResponse() {
        ask(gate, HttpRequest.get("/v2/apps"));
        ask(gate, HttpRequest.get("/v2/groups"));
        ask(gate, HttpRequest.get("/v2/info"));
        assertThat(inside).as("one list, and other requests").hasSize(2);
        inside.get(0).complete(HttpResponse.json(200, "{}"));
        assertThat(inside).hasSize(3);
        ask(gate, HttpRequest.get("/v2/apps"));
        ask(gate, HttpRequest.get("/v2/apps"));
        assertThat(inside).as("the list is small").hasSize(5);
    }

    @Test
    void remembersRequestsWithLargeResponses() {
        byte[] apps = "x".repeat(1 << 20).getBytes(StandardCharsets.UTF_8);
        ask(gate, HttpRequest.get("/v2/all?embed=a"));
        inside.get(0).complete(HttpResponse.json(200, apps));

        ask(gate, HttpRequest.get("/v2/all?embed=b"));
        var next = ask(gate, HttpRequest.get("/v2/all?embed=c"));
        var same = ask(gate, HttpRequest.get("/v2/all?embed=c"));
        assertThat(inside).as("only one of 8 MiB at a time").hasSize(2);
        ask(gate, HttpRequest.get("/v2/all"));
        ask(gate, HttpRequest.get("/v2/all?label=a"));
        assertThat(inside).as("other requests").hasSize(4);
        inside.get(1).complete(HttpResponse.json(200, new byte[10]));
        assertThat(inside).hasSize(5);
        inside.get(4).complete(HttpResponse.text(200, "one answer"));
        assertThat(next).isCompleted();
        assertThat(same.join()).as("equal requests share a response").isSameAs(next.join());
        ask(gate, HttpRequest.get("/v2/all?embed=d"));
        assertThat(inside).as("the response has become small").hasSize(6);
    }
}
