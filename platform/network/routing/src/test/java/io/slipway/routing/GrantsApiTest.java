package io.slipway.routing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.EndpointPublisher;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.files.Sha256;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrantsApiTest {
    private final EndpointPublisher feed = new EndpointPublisher();

    private JsonNode login(String name, String value) {
        AppDefinition app = AppDefinition.of(PathId.absolute("/shop/web"))
                .labels(Map.of("HAPROXY_GROUP", "external", "HAPROXY_0_LOGIN", name))
                .secrets(Map.of("own", "shop/login", "gone", "shop/none"))
                .build();
        feed.publish(feed.apps().with(app.id(), new AppEndpoints(app, List::of)));
        Map<String, String> secrets = Map.of("shop/login", value, "bank/login", value);
        GrantsApi api =
                new GrantsApi(feed, path -> Optional.ofNullable(secrets.get(path)), () -> Optional.of(List.of()));
        return Json.parse(ask(api).body()).at("/logins/0");
    }

    private static HttpResponse.Full ask(GrantsApi api) {
        return new LoopbackTransport(api)
                .send(HttpRequest.get("/net/v1/grants"))
                .join();
    }

    @Test
    void hasDigestsOfLinesAsPeopleSaveThem() {
        JsonNode users = login("own", "\uFEFFann:a:b\r\n\r\n bob:c \r\n");
        assertThat(users.path("pairs"))
                .extracting(JsonNode::asText)
                .containsExactly(Sha256.of("ann:a:b"), Sha256.of("bob:c"));
        assertThat(users.path("passwords")).isEmpty();
        assertThat(login("own", "generated\n").path("passwords"))
                .extracting(JsonNode::asText)
                .containsExactly(Sha256.of("generated"));
    }

    @ParameterizedTest
    @CsvSource({
        "bank/login, ann:a, is not among its secrets",
        "gone, ann:a, shop/none does not exist",
        "own, ann:$apr1$salt$hash, a hash from htpasswd",
        "own, ann:, lacks its password",
        "own, '#bob:old|ann:a', begins with #",
        "own, 'users|ann:a', one is not USER:PASSWORD",
        "own, ' ', has 0 logins"
    })
    void letsNobodyInByWhatIsDoubtful(String name, String value, String problem) {
        JsonNode login = login(name, value.replace('|', '\n'));

        assertThat(login.path("problem").asText()).contains(problem);
        assertThat(login.path("pairs")).isEmpty();
        assertThat(login.path("passwords")).isEmpty();
    }

    @Test
    void saysNothingWhileTeamsAreUnknown() {
        assertThat(ask(new GrantsApi(feed, path -> Optional.empty(), Optional::empty))
                        .status())
                .isEqualTo(503);
    }
}
