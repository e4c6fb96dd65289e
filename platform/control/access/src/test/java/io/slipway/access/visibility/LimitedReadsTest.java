package io.slipway.access.visibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.access.TestDoor;
import io.slipway.access.http.Callers;
import io.slipway.access.policy.PolicyState;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Sight;
import io.slipway.mesoswire.Format;
import io.slipway.mesoswire.MessageType;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LimitedReadsTest {
    private static final String STATE = """
            {"type":"GET_STATE","get_state":{
             "get_executors":{"executors":[{"agent_id":{"value":"a"},
               "executor_info":{"executor_id":{"value":"e"},"command":{"value":"of-bank"}}}]},
             "get_frameworks":{"frameworks":[{"active":true,"connected":true,"recovered":false,"framework_info":
               {"user":"u","name":"spark","checkpoint":true,"labels":{"labels":[{"key":"of-bank"}]}}}]}}}""";

    private final TestDoor door = new TestDoor();
    private final String shop = door.userWith("ann", "developer /shop/cart");

    private Sight sightOf(HttpRequest request) {
        assertThat(door.ask(request).status()).isEqualTo(200);
        return Sight.of(door.inside.get(door.inside.size() - 1));
    }

    private static HttpRequest ofTask(String task) {
        return HttpRequest.get("/v2/apps").withHeaders(TestDoor.JOIN_TOKEN.addTo(Headers.of(Callers.TASK, task)));
    }

    @Test
    void aPathThatDeclaresNothingIsClosedToThoseWhoDoNotSeeAll() {
        assertThat(door.ask(shop, "GET", "/v2/later", "").status()).isEqualTo(200);
        door.policies = PolicyState.EMPTY.withSwitches(false, true);

        assertThat(door.ask(shop, "GET", "/v2/later", "").status()).isEqualTo(403);
        assertThat(door.ask(door.userWith("bob", "viewer /"), "GET", "/v2/later", "")
                        .status())
                .isEqualTo(200);
        Sight sight = sightOf(TestDoor.request(shop, "GET", "/v2/apps", ""));
        assertThat(Stream.of("/", "/shop/web", "/shopping", "/bank/shop").filter(sight::sees))
                .containsExactly("/shop/web");
    }

    @Test
    void enforcingLimitsTasksOfUnknownOriginButNotThoseOfAdmins() {
        assertThat(sightOf(ofTask("foreign")).isLimited()).isFalse();
        door.policies = PolicyState.EMPTY.withSwitches(true, false);

        assertThat(sightOf(ofTask("foreign")).seesTask("other")).isFalse();
        assertThat(sightOf(ofTask("monitor.instance-1._app.1")).isLimited()).isFalse();
    }

    @Test
    void aLoadBalancerOfTheOperatorsGetsAllRoutesUnderAnyName() {
        door.policies = PolicyState.EMPTY.withSwitches(true, true);

        assertThat(sightOf(ofTask("inner.instance-1._app.1").withPath("/v2/routes"))
                        .isLimited())
                .isFalse();
        assertThat(sightOf(ofTask("spark@driver-1").withPath("/v2/routes")).isLimited())
                .isTrue();
    }

    @Test
    void theNeededImagesAreGivenWholeOrNotAtAll() {
        door.policies = PolicyState.EMPTY.withSwitches(true, true);
        String path = "/v2/images";
        assertThat(sightOf(ofTask("registry.instance-1._app.1").withPath(path)).isLimited())
                .isFalse();
        assertThat(door.ask(ofTask("spark@driver-1").withPath(path)).status()).isEqualTo(403);
        assertThat(door.ask(shop, "GET", path, "").status()).isEqualTo(403);
    }

    @ParameterizedTest
    @EnumSource(Format.class)
    void executorsAndFrameworksKeepOnlyTheirOutline(Format format) {
        door.policies = PolicyState.EMPTY.withSwitches(true, true);
        door.answers(HttpResponse.json(200, STATE));
        HttpRequest call = TestDoor.request(shop, "POST", "/mesos/api/v1", "{\"type\":\"GET_STATE\"}");

        HttpResponse.Full answer =
                (HttpResponse.Full) door.answer(call.withHeaders(call.headers().with("Accept", format.mediaType())));

        assertThat(format.read(MessageType.MASTER_RESPONSE, answer.body()).toString())
                .contains("spark", "executor_id")
                .doesNotContain("of-bank");
    }
}
