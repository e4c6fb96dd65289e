package io.slipway.universe.jenkins.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.runtime.metrics.Metrics;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PoolApiTest {
    private final FakePool pool = new FakePool();
    private final HttpHandler api = PoolApi.of(pool, new Metrics());

    private HttpResponse.Full ask(HttpRequest request) {
        return (HttpResponse.Full) api.handle(request).toCompletableFuture().join();
    }

    @Test
    void servesAPageForBrowsers() {
        HttpResponse.Full page = ask(HttpRequest.get("/"));

        assertThat(page.headers().first("Content-Type")).contains("text/html; charset=utf-8");
        assertThat(page.text()).contains("get(\"v1/status\")");
    }

    @Test
    void returnsTheDocumentedStatus() {
        String json = ask(HttpRequest.get("/v1/status")).text().replaceAll("\\s+", "");

        assertThat(json)
                .startsWith(
                        "{\"controllers\":[{\"name\":\"ci\",\"url\":\"http://ci/\",\"reachable\":true,\"problem\":null,"
                                + "\"queue\":[{\"id\":7,\"job\":\"build\",\"label\":\"gpu\",\"since\":\"2026-12-01T10:00:00Z\","
                                + "\"why\":\"Therearenonodes\",\"buildable\":true,\"served_by\":null,"
                                + "\"reason\":\"notemplatehasthelabel'gpu'\",\"code\":\"other\"}],\"contacted\":true}]")
                .contains("\"labels\":[\"jdk17\",\"linux\"],\"cpus\":1.5,\"mem\":1024,\"disk\":0,\"minimum\":0,")
                .contains("\"idle_minutes\":5.0,\"one_shot\":false")
                .contains("\"running\":3,\"problem\":null")
                .contains(
                        "\"state\":\"busy\",\"since\":\"2026-12-01T10:00:00Z\",\"task\":\"slipway-linux-1\",\"node\":\"h1\"")
                .contains("\"waits\":{\"linux\":{\"count\":40,\"p50_seconds\":1.2,\"p95_seconds\":1.9}}")
                .contains("\"jobs\":[{\"job\":\"x\",\"builds\":12,\"cpu_seconds\":340.5}]");
    }

    @Test
    void setsLimitsAndRejectsInvalidOnes() {
        assertThat(ask(HttpRequest.json("PUT", "/v1/templates/linux", "{\"minimum\":2}"))
                        .text())
                .contains("\"minimum\" : 2");
        assertThat(ask(HttpRequest.json("PUT", "/v1/templates/linux", "{\"maximum\":\"many\"}"))
                        .text())
                .contains("maximum is \\\"many\\\", expected a whole number");
        assertThat(ask(HttpRequest.json("PUT", "/v1/templates/linux", "{\"image\":\"maven:3\"}"))
                        .text())
                .contains("templates are options");
        assertThat(ask(HttpRequest.json("PUT", "/v1/templates/linux", "{\"minimum\":2,\"cpus\":2}"))
                        .status())
                .isEqualTo(422);
        assertThat(ask(HttpRequest.json("PUT", "/v1/templates/mac", "{\"minimum\":2}"))
                        .status())
                .isEqualTo(404);
        assertThat(ask(HttpRequest.json("PUT", "/v1/templates/linux", "{")).status())
                .isEqualTo(400);
    }

    @Test
    void returnsCredentialsOnlyForValidTickets() {
        assertThat(ask(HttpRequest.get("/v1/agents/a/credential?ticket=t")).text())
                .isEqualTo("secret");
        assertThat(ask(HttpRequest.get("/v1/agents/a/credential?ticket=x")).status())
                .isEqualTo(403);
        assertThat(ask(HttpRequest.get("/v1/agents/a/credential")).status()).isEqualTo(403);
    }

    @Test
    void isUnhealthyWhenThePoolHasAProblem() {
        assertThat(ask(HttpRequest.get("/health")).status()).isEqualTo(200);
        pool.problem = "cannot write data/pool.json: No space left on device";
        assertThat(ask(HttpRequest.get("/health")).status()).isEqualTo(503);
        assertThat(ask(HttpRequest.get("/health")).text()).contains("No space left");
    }

    @Test
    void readsLogsFromAnOffset() {
        assertThat(ask(HttpRequest.get("/v1/agents/a/log?stream=stderr&offset=12"))
                        .text())
                .isEqualTo("a stderr 12");
        assertThat(ask(HttpRequest.get("/v1/agents/a/log?stream=../x")).status())
                .isEqualTo(400);
    }

    @Test
    void reportsToOneShotAgentsWhetherTheirNodeIsClosed() {
        assertThat(ask(HttpRequest.json("POST", "/v1/agents/busy/begun", "")).status())
                .isEqualTo(200);
        assertThat(ask(HttpRequest.json("POST", "/v1/agents/idle/begun", "")).status())
                .isEqualTo(204);
        assertThat(ask(HttpRequest.json("POST", "/v1/agents/lost/begun", "")).status())
                .isEqualTo(503);
    }

    @Test
    void onlyTheRoutesOfAgentsAreOpenAtThePoolsOwnPort() {
        assertThat(Stream.of(
                                "/v1/status",
                                "/v1/templates/linux",
                                "/v1/agents/a/log",
                                "/v1/agents/a/begun",
                                "/v1/agents/a/credential")
                        .filter(path -> PoolApi.isForAgents(HttpRequest.get(path))))
                .containsExactly("/v1/agents/a/begun", "/v1/agents/a/credential");
    }
}
