package io.slipway.master.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.master.testing.Bench;
import io.slipway.master.testing.FakeAgent;
import io.slipway.master.testing.FakeFramework;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Resources;
import io.slipway.testing.Await;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Quotas, from the operator's calls to their effect on offers. */
class QuotaApiTest {
    private static final String CONFIG = "{\"role\":\"ci\",\"guarantees\":{},\"limits\":{\"cpus\":{\"value\":%s}}}";

    private final Bench bench = new Bench();

    @Test
    void aLimitAppliesToOpenOffersToo() {
        bench.agent("a1", "cpus:4;mem:1024");
        FakeFramework builds = bench.framework("ci", Duration.ofDays(7));
        Offer offer = builds.takeOffer();
        assertThat(limit("3").status()).isEqualTo(200);
        assertThat(builds.events.get(0)).isEqualTo(new Event.Rescind(offer.id()));
        assertThat(builds.takeOffer().resources()).isEqualTo(Resources.parse("cpus:3;mem:1024"));
        assertThat(bench.decisions).contains("quota-changed [role, ci, limits, {cpus=3}, guarantees, {}]");
    }

    @Test
    void aLimitBelowTheCurrentUseMustBeForcedAndKillsNoTask() {
        FakeAgent agent = bench.agent("a1", "cpus:4;mem:1024");
        FakeFramework builds = bench.framework("ci", Duration.ofDays(7));
        builds.launch("t1");
        builds.launch("t2");
        agent.messages.clear();
        HttpResponse.Full refused = limit("1");
        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.text())
                .isEqualTo("role ci uses cpus:2, which is above the limit of 1. Nothing was changed; use"
                        + " 'force' to set it anyway");
        assertThat(text("/quota")).isEqualTo("{\"infos\":[],\"configs\":[]}");
        builds.events.clear();
        assertThat(update("true", CONFIG.formatted("1")).status()).isEqualTo(200);
        assertThat(builds.take(Event.Rescind.class)).hasSize(1);
        bench.pass(Duration.ofMinutes(1));
        assertThat(builds.takeOffers()).isEmpty();
        assertThat(agent.messages).noneMatch(ToAgent.Kill.class::isInstance);
        assertThat(text("/allocation")).contains("role ci is limited to cpus:1 and uses 2");
    }

    @Test
    void aRoleCannotExceedItsLimitAfterAFailover() {
        FakeAgent first = bench.agent("a1", "cpus:4;mem:1024");
        limit("4");
        FakeFramework builds = bench.framework("ci", Duration.ofDays(7));
        builds.launch("t1");
        builds.events.clear();
        bench.restart();
        bench.agent("a2", "cpus:4;mem:1024");
        builds.subscribe();
        assertThat(text("/quota")).contains("\"limits\":{\"cpus\":{\"value\":4.0}}");
        assertThat(builds.takeOffers())
                .as("the first agent may use the whole quota")
                .isEmpty();
        first.register();
        assertThat(builds.takeOffers().stream()
                        .mapToLong(offer -> offer.resources().milli("cpus")))
                .as("it uses one of four CPUs")
                .containsExactly(3_000L);
    }

    @Test
    void countsAMissingAgentAsUsedUntilItIsOverdue() {
        bench.agent("a1", "cpus:4;mem:1024");
        limit("4");
        bench.restart();
        FakeAgent second = bench.agent("a2", "cpus:4;mem:1024");
        FakeFramework builds = bench.framework("ci", Duration.ofDays(7));
        bench.pass(Duration.ofSeconds(60));
        assertThat(builds.takeOffers()).isEmpty();
        bench.pass(Duration.ofSeconds(20));
        assertThat(builds.takeOffers()).extracting(Offer::agentId).containsExactly(second.id());
    }

    @Test
    void rescindsOffersToMeetAGuarantee() {
        bench.agent("a1", "cpus:4;mem:1024");
        FakeFramework apps = bench.framework();
        apps.takeOffer();
        String config = "{\"role\":\"ci\",\"guarantees\":{\"cpus\":{\"value\":3}}}";
        assertThat(update("false", config).status()).isEqualTo(200);
        assertThat(apps.takeOffer().resources()).isEqualTo(Resources.parse("cpus:1;mem:1024"));
        assertThat(bench.framework("ci", Duration.ofDays(7)).takeOffer().resources())
                .isEqualTo(Resources.parse("cpus:3"));
    }

    @Test
    void showsQuotasLikeMesos() {
        bench.agent("a1", "cpus:4;mem:1024");
        assertThat(limit("3").status()).isEqualTo(200);
        bench.framework("ci", Duration.ofDays(7)).launch("t1");
        assertThat(text("/roles"))
                .contains(
                        "\"quota\":{\"role\":\"ci\",\"guarantee\":{},\"limit\":{\"cpus\":3.0},\"consumed\":{\"cpus\":1.0");
        assertThat(text("/metrics/snapshot"))
                .contains("allocator/mesos/quota/roles/ci/resources/cpus/limit\":3.0")
                .contains("allocator/mesos/quota/roles/ci/resources/cpus/offered_or_allocated\":3.0");
        assertThat(call("{\"type\":\"GET_QUOTA\"}").text())
                .isEqualTo("{\"type\":\"GET_QUOTA\",\"get_quota\":{\"status\":{\"infos\":[{\"role\":\"ci\","
                        + "\"guarantee\":[]}],\"configs\":[{\"role\":\"ci\",\"guarantees\":{},"
                        + "\"limits\":{\"cpus\":{\"value\":3.0}}}]}}}");
    }

    @Test
    void supportsTheOlderCalls() {
        bench.agent("a1", "cpus:4;mem:1024");
        String request = "{\"role\":\"ci\",\"guarantee\":[{\"name\":\"cpus\",\"type\":\"SCALAR\",\"role\":\"*\","
                + "\"scalar\":{\"value\":2}}]}";
        assertThat(call("{\"type\":\"SET_QUOTA\",\"set_quota\":{\"quota_request\":" + request + "}}")
                        .status())
                .isEqualTo(200);
        String both = "\"guarantees\":{\"cpus\":{\"value\":2.0}},\"limits\":{\"cpus\":{\"value\":2.0}}";
        assertThat(text("/master/quota")).contains(both);
        assertThat(send("DELETE", "/quota/ci", "").status()).isEqualTo(200);
        assertThat(send("DELETE", "/quota/ci", "").text()).isEqualTo("Role 'ci' has no quota");
        assertThat(send("POST", "/quota", request).status()).isEqualTo(200);
        assertThat(text("/quota")).contains(both);
        assertThat(call("{\"type\":\"REMOVE_QUOTA\",\"remove_quota\":{\"role\":\"ci\"}}")
                        .status())
                .isEqualTo(200);
        assertThat(text("/quota")).doesNotContain("ci");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\'',
            value = {
                "{\"role\":\"*\"}        | 400 | cannot have a quota, because all",
                "{\"role\":\"ci/android\"} | 400 | set that of",
                "{\"role\":\"-ci\"}      | 400 | is not a valid role name: no blanks",
                "{\"role\":\"ci\",\"limits\":{\"cpus\":4}} | 400 | limits.cpus: 4; expected {\"value\":<number>}",
                "{\"role\":\"ci\",\"limits\":{\"cpus\":{\"value\":-1}}} | 400 | limits.cpus: -1",
                "{\"role\":\"ci\",\"limits\":{\"ports\":{\"value\":1}}} | 400 | ports cannot have a quota",
                "{\"role\":\"ci\",\"guarantees\":{\"cpus\":{\"value\":9}}} | 409 | add up to cpus:9, but the agents"
            })
    void explainsInvalidQuotas(String config, int status, String words) {
        bench.agent("a1", "cpus:4;mem:1024");
        HttpResponse.Full answer = update("false", config);
        assertThat(answer.text()).contains(words);
        assertThat(answer.status()).isEqualTo(status);
        assertThat(text("/quota")).doesNotContain("ci");
    }

    private HttpResponse.Full limit(String cpus) {
        return update("false", CONFIG.formatted(cpus));
    }

    private HttpResponse.Full update(String force, String config) {
        return call("{\"type\":\"UPDATE_QUOTA\",\"update_quota\":{\"force\":" + force + ",\"quota_configs\":[" + config
                + "]}}");
    }

    private HttpResponse.Full call(String body) {
        return send("POST", "/api/v1", body);
    }

    private String text(String path) {
        return send("GET", path, "").text();
    }

    private HttpResponse.Full send(String method, String path, String body) {
        CompletableFuture<HttpResponse.Full> answer = new LoopbackTransport(bench.master.handler())
                .send(HttpRequest.of(
                        method,
                        path,
                        Headers.of("Content-Type", "application/json"),
                        body.getBytes(StandardCharsets.UTF_8)));
        bench.time.settle();
        return answer.orTimeout(Await.seconds(), TimeUnit.SECONDS).join();
    }
}
