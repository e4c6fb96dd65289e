package io.slipway.access.sso;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.access.TestDoor;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Query;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The recipes of the docs, with the metadata and claims that the providers document. */
class ProviderRecipesTest {
    private final MockProvider provider = new MockProvider();
    private final TestDoor door = new TestDoor();
    private final String admin = door.adminToken();

    @AfterEach
    void stop() {
        provider.close();
    }

    @Test
    void googleGivesRolesByAddressAndDomainAndIsAskedAgain() {
        provider.metadata = json(
                "{'scopes_supported':['openid','email','profile'],'token_endpoint_auth_methods_supported':['client_secret_post','client_secret_basic']}");
        provider.refreshesLikeGoogle = true;
        googleUser("example.com", true);
        set("'addRoles':[{'group':'ann@example.com','role':'operator'},{'group':'example.com','role':'viewer'}]");
        assertThat(logIn().text()).contains("names no groups", "--groups-claim");

        set("'groupsClaim':'email,hd','parameters':{'access_type':'offline','prompt':'consent'}");
        door.restart();
        assertThat(location(start()))
                .contains("access_type=offline", "prompt=consent")
                .doesNotContain("offline_access");
        HttpResponse session = logIn();
        assertThat(whoami(session)).contains("operator", "viewer");
        for (String domain : List.of("moved.example", "again.example")) {
            googleUser(domain, true);
            door.time.advance(Duration.ofSeconds(305));
            assertThat(whoami(session)).contains(domain).doesNotContain("viewer");
        }
        googleUser(null, false);
        assertThat(logIn().status()).isEqualTo(403);
    }

    private void googleUser(String domain, boolean verified) {
        provider.claims = claims -> claims.claim("groups", null)
                .claim("preferred_username", null)
                .claim("azp", "slipway")
                .claim("email", "ann@example.com")
                .claim("email_verified", verified)
                .claim("hd", domain);
    }

    @Test
    void entraNeedsItsTenantAndAppRolesForAUserWithManyGroups() {
        provider.metadata = json("{'issuer':'" + provider.issuer() + "/{tenantid}/v2.0'}");
        assertThat(set("'scopes':[]").text()).contains("stands for all tenants");
        provider.metadata = json(
                "{'scopes_supported':['openid','profile','email','offline_access'],'subject_types_supported':['pairwise']}");
        String group = "11111111-2222-3333-4444-555555555555";
        provider.groups = List.of(group);
        set("'addRoles':[{'group':'" + group + "','role':'viewer'},{'group':'platform','role':'operator'}]");
        assertThat(whoami(logIn())).contains("viewer");

        provider.claims = claims -> claims.claim("groups", null)
                .claim("roles", List.of("platform"))
                .claim("_claim_names", Map.of("groups", "src1"))
                .claim("_claim_sources", Map.of("src1", Map.of("endpoint", provider.issuer() + "/getMemberObjects")));
        assertThat(logIn().text()).contains("more than 200 groups", "--groups-claim roles");
        set("'groupsClaim':'roles'");
        assertThat(whoami(logIn())).contains("operator");
    }

    @Test
    void leavesOutAScopeThatTheClientLacksAndRefusesItFromTheAdmin() {
        provider.foreignScope = "groups";
        assertThat(set("'scopes':[]").text()).contains(json("'scopes':['openid']"));
        assertThat(set("'scopes':['openid','groups']").text())
                .contains("may not ask for groups", "Nothing was changed");
    }

    @Test
    void explainsARefusedCodeWithoutRepeatingSecrets() {
        set("'scopes':['openid','offline_access']");
        provider.refusal = json("{'error':'not_allowed','error_description':'No offline tokens'}");
        assertThat(logIn().text()).contains("No offline tokens", "set --scope openid");
        provider.refusal = json("{'error':'invalid_request','error_description':'got " + MockProvider.SECRET + "'}");
        assertThat(logIn().text()).contains("invalid_request").doesNotContain(MockProvider.SECRET);
    }

    @Test
    void parametersCanBeRemovedAndCannotReplaceThoseOfTheFlow() {
        set("'parameters':{'a':'1&b','c':'2'}");
        set("'parameters':{'c':''}");
        assertThat(Query.parse(URI.create(location(start())).getRawQuery()).values())
                .containsEntry("a", List.of("1&b"))
                .doesNotContainKey("c");
        assertThat(set("'parameters':{'redirect_uri':'x'}").status()).isEqualTo(400);
    }

    private HttpResponse.Full set(String fields) {
        return door.ask(
                admin,
                "PATCH",
                "/acs/api/v1/sso",
                json("{'issuer':'%s','clientId':'slipway','clientSecret':'%s','addresses':['https://one.localhost'],%s}"
                        .formatted(provider.issuer(), MockProvider.SECRET, fields)));
    }

    private HttpResponse start() {
        return door.ask(HttpRequest.get("/login/sso").withHeaders(Headers.of("Host", "one.localhost")));
    }

    private HttpResponse.Full logIn() {
        HttpResponse started = start();
        return door.ask(HttpRequest.get("/login/sso/callback" + provider.logIn(location(started)))
                .withHeaders(Headers.of("Cookie", cookie(started))));
    }

    private String whoami(HttpResponse session) {
        return door.ask(cookie(session).split("=")[1], "GET", "/acs/api/v1/auth/whoami", "")
                .text();
    }

    private static String location(HttpResponse response) {
        return response.headers().first("Location").orElseThrow();
    }

    private static String cookie(HttpResponse response) {
        return response.headers().first("Set-Cookie").orElseThrow().split(";")[0];
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
