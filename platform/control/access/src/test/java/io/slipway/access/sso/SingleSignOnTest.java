package io.slipway.access.sso;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jwt.PlainJWT;
import io.slipway.access.TestDoor;
import io.slipway.access.permissions.Role;
import io.slipway.access.teams.Team;
import io.slipway.access.teams.TeamsView;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Query;
import io.slipway.json.Json;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.web.WebClient;
import io.slipway.testing.SlowTest;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SingleSignOnTest {
    private static final String SSO = "/acs/api/v1/sso";
    private static final String USERS = "/acs/api/v1/users";
    private static final Duration RECHECK = Duration.ofSeconds(305);

    private final MockProvider provider = new MockProvider();
    private final TestDoor door = new TestDoor();
    private final String admin = door.adminToken();

    @BeforeEach
    void setUp() {
        HttpResponse.Full answer = setUp(provider.issuer());
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
    }

    private HttpResponse.Full setUp(String issuer) {
        return change("""
                {'issuer':'%s','clientId':'slipway','clientSecret':'%s','validSeconds':1800,
                 'addresses':['https://one.localhost:443/','https://two.localhost'],
                 'addRoles':[{'group':'ops','role':'operator'}]}""".formatted(issuer, MockProvider.SECRET));
    }

    @AfterEach
    void stop() {
        provider.close();
    }

    private HttpResponse.Full change(String json) {
        return door.ask(admin, "PATCH", SSO, json.replace('\'', '"'));
    }

    private HttpResponse.Full start(String host, String query) {
        return door.ask(HttpRequest.get("/login/sso" + query).withHeaders(Headers.of("Host", host)));
    }

    private static String location(HttpResponse response) {
        return response.headers().first("Location").orElseThrow();
    }

    private static String cookie(HttpResponse response) {
        return response.headers().first("Set-Cookie").orElseThrow().split(";")[0];
    }

    private HttpResponse.Full back(String query, String cookie) {
        return door.ask(HttpRequest.get("/login/sso/callback" + query).withHeaders(Headers.of("Cookie", cookie)));
    }

    private HttpResponse.Full logIn(String query) {
        HttpResponse started = start("one.localhost", query);
        return back(provider.logIn(location(started)), cookie(started));
    }

    private String token() {
        HttpResponse.Full done = logIn("");
        assertThat(done.status()).as(done.text()).isEqualTo(303);
        return cookie(done).split("=")[1];
    }

    private String apiToken() {
        return TestDoor.json(door.ask(token(), "POST", "/acs/api/v1/tokens", "{\"name\":\"ci\"}"))
                .path("token")
                .asText();
    }

    private String whoami(String token) {
        return door.ask(token, "GET", "/acs/api/v1/auth/whoami", "").text();
    }

    private int removeApp(String token, String app) {
        return door.ask(token, "DELETE", "/v2/apps" + app, "").status();
    }

    @Test
    void aLoginOutlivesTheProcessThatStartedItAndOnlyReturnsToPagesOfTheCluster() {
        HttpResponse started = start("two.localhost", "?to=/ui/jobs");
        assertThat(location(started))
                .contains("two.localhost", "code_challenge_method=S256", "groups")
                .doesNotContain("phone");
        door.restart();

        assertThat(location(back(provider.logIn(location(started)), cookie(started))))
                .isEqualTo("/ui/jobs");
        assertThat(location(logIn("?to=//other.localhost"))).isEqualTo("/");
        assertThat(location(start("three.localhost", ""))).isEqualTo("https://one.localhost/login/sso?moved=true");
        String token = token();
        door.restart();
        assertThat(whoami(token)).contains("sso:ann", "operator");
    }

    @Test
    void aLoginOnlyEndsInItsOwnBrowserOnceAndInTime() {
        HttpResponse started = start("one.localhost", "");
        String query = provider.logIn(location(started));
        for (String wrong :
                List.of("", cookie(start("one.localhost", "")), cookie(started).replace("=e", "=f"))) {
            assertThat(back(query, wrong).text()).contains("not started in this browser");
        }
        assertThat(back(query.replace("code=", "error=<no>"), cookie(started)).text())
                .contains("answers &lt;no&gt;");
        assertThat(back(query, cookie(started)).status()).isEqualTo(303);
        assertThat(back(query, cookie(started)).status()).isEqualTo(401);
        door.time.advance(Duration.ofMinutes(16));
        assertThat(back(provider.logIn(location(started)), cookie(started)).status())
                .isEqualTo(400);
    }

    @ParameterizedTest
    @ValueSource(strings = {"iss", "aud", "nonce", "no nonce", "expired", "unsigned", "other key", "other user's info"})
    void refusesWrongTokens(String fault) {
        switch (fault) {
            case "no nonce" -> provider.claims = usual -> usual.claim("nonce", null);
            case "expired" ->
                provider.claims =
                        usual -> usual.expirationTime(Date.from(Instant.now().minusSeconds(600)));
            case "unsigned" -> provider.signer = claims -> new PlainJWT(claims).serialize();
            case "other key" -> provider.signer = claims -> MockProvider.signed(claims, MockProvider.newKey());
            case "other user's info" ->
                provider.claims = usual -> usual.subject("2").claim("preferred_username", null);
            default -> provider.claims = usual -> usual.claim(fault, "other");
        }
        assertThat(logIn("").status()).isEqualTo(401);
        assertThat(door.ask(admin, "GET", USERS, "").text()).doesNotContain("sso:");
    }

    @Test
    void followsNewKeysAtOnce() {
        token();
        ECKey old = provider.published;
        provider.published = MockProvider.newKey();
        assertThat(whoami(token())).contains("sso:ann");
        provider.signer = claims -> MockProvider.signed(claims, old);
        assertThat(logIn("").status()).isEqualTo(401);
    }

    @Test
    void aNameNeverLeadsToAnotherAccount() {
        provider.name = "admin";
        assertThat(door.ask(token(), "GET", USERS, "").status()).isEqualTo(403);
        door.ask(admin, "PUT", USERS + "/sso:admin/grants", "{\"role\":\"admin\"}");
        provider.name = "renamed";
        assertThat(door.ask(token(), "GET", USERS, "").status()).isEqualTo(200);
        provider.name = "admin";
        provider.subject = "2";
        assertThat(whoami(token())).contains("sso:admin-").doesNotContain("\"admin\"");

        for (String method : List.of("PUT", "PATCH")) {
            assertThat(door.ask(admin, method, USERS + "/sso:admin", "{\"password\":\"a long password\"}")
                            .status())
                    .isEqualTo(400);
        }
        assertThat(door.login("sso:admin", "a long password").status()).isEqualTo(401);
        assertThat(door.ask(admin, "DELETE", USERS + "/admin", "").text()).contains("last admin");
    }

    @Test
    void readsNestedGroupsFromTheUserInfoAndRefusesStrangers() {
        change("{'groupsClaim':'realm.roles'}");
        assertThat(logIn("").text()).contains("ann has no role", "no groups");
        assertThat(door.audit.get(door.audit.size() - 1)).contains("login", "sso:ann", "refused");
        assertThat(door.ask(admin, "GET", USERS, "").text()).doesNotContain("sso:");
        provider.userInfo = "{\"sub\":\"1\",\"realm\":{\"roles\":[\"ops\"]}}";
        assertThat(whoami(token())).contains("operator");
    }

    @Test
    void apiTokensFollowGroupsAndTeams() {
        Team shop = new Team("shop", "", List.of(new Team.Member("sellers", Role.DEVELOPER)), List.of());
        door.teams = new TeamsView(TeamsView.EMPTY.teams().with("shop", shop), TeamsView.EMPTY.users());
        String token = apiToken();
        assertThat(removeApp(token, "/bank/a")).isEqualTo(200);
        Headers basic = Headers.of("Authorization", WebClient.basic("sso:ann:" + token));
        assertThat(door.ask(HttpRequest.get("/v2/apps").withHeaders(basic)).status())
                .isEqualTo(200);

        provider.groups = List.of("sellers");
        door.time.advance(RECHECK);
        assertThat(removeApp(token, "/bank/a")).isEqualTo(403);
        assertThat(removeApp(token, "/shop/a")).isEqualTo(200);
        door.teams = TeamsView.EMPTY;
        assertThat(removeApp(token, "/shop/a")).isEqualTo(403);
        assertThat(door.events).contains("sso-groups-changed user sso:ann");
    }

    @Test
    void tokensEndWithTheLoginAtTheProvider() {
        String token = apiToken();
        String login = token();
        provider.refreshTokens.clear();
        door.time.advance(RECHECK);
        assertThat(whoami(token)).contains("no longer confirms sso:ann");

        token();
        assertThat(removeApp(token, "/a")).isEqualTo(200);
        assertThat(removeApp(login, "/a")).isEqualTo(401);
    }

    @ParameterizedTest
    @ValueSource(strings = {".*", "/keys"})
    @SlowTest
    void tokensOutliveAnOutageForALimitedTime(String failing) {
        String token = apiToken();
        provider.failing = failing;
        door.time.advance(Duration.ofMinutes(29));
        assertThat(removeApp(token, "/a")).isEqualTo(200);
        assertThat(door.ask(door.adminToken(), "GET", SSO, "").text()).contains("sso:ann cannot be checked");
        assertThat(change("{'addRoles':[{'group':'all','role':'viewer'}]}").status())
                .isEqualTo(200);
        door.time.advance(Duration.ofMinutes(2));
        assertThat(removeApp(token, "/a")).isEqualTo(401);

        provider.failing = "";
        door.time.advance(RECHECK);
        assertThat(removeApp(token, "/a")).isEqualTo(200);
    }

    @Test
    void theCodeOfACommandNeedsItsSecret() {
        URI target = URI.create(location(logIn("?port=4000&challenge=" + Sha256.of("mine"))));
        assertThat(target).hasAuthority("127.0.0.1:4000");
        String code = Query.parse(target.getRawQuery()).first("code").orElseThrow();
        Function<String, HttpResponse.Full> redeem = verifier -> door.ask(
                "",
                "POST",
                "/acs/api/v1/auth/sso",
                Json.object().put("code", code).put("verifier", verifier).toString());

        assertThat(redeem.apply("other").status()).isEqualTo(400);
        assertThat(whoami(TestDoor.json(redeem.apply("mine")).path("token").asText()))
                .contains("sso:ann");
        door.time.advance(Duration.ofMinutes(6));
        assertThat(redeem.apply("mine").status()).isEqualTo(400);
        assertThat(start("one.localhost", "?port=1@other.localhost").status()).isEqualTo(400);
    }

    @Test
    void showsATokenForTheDcosCli() {
        String start = TestDoor.json(door.ask("", "GET", "/acs/api/v1/auth/providers", ""))
                .at("/sso/config/start_flow_url")
                .asText();
        assertThat(whoami(logIn(start.replace("/login/sso", "")).text().split("</?code>")[1]))
                .contains("sso:ann");
    }

    @Test
    void checksSettingsAndNeverShowsTheSecret() {
        assertThat(change("{'clientSecret':'mistyped'}").text())
                .contains("refuses the client")
                .doesNotContain("mistyped");
        for (String wrong : List.of(
                "{'ca':'x'}",
                "{'recheckSeconds':0}",
                "{'addresses':['x']}",
                "{'x':1}",
                "{'removeRoles':[{'group':'x','role':'admin'}]}")) {
            assertThat(change(wrong).status()).as(wrong).isEqualTo(400);
        }
        assertThat(setUp(provider.issuer() + "/other").status()).isEqualTo(409);
        String token = apiToken();
        assertThat(change("{}").text() + door.ask(admin, "GET", USERS, "").text() + door.audit + door.events)
                .contains("https://one.localhost/login/sso/callback")
                .doesNotContain(MockProvider.SECRET)
                .doesNotContain(provider.refreshTokens);

        assertThat(door.ask(admin, "DELETE", SSO, "").status()).isEqualTo(204);
        assertThat(setUp(provider.issuer() + "/other").text()).contains("calls itself");
        setUp();
        assertThat(removeApp(token, "/a")).isEqualTo(401);
        assertThat(ProviderConnection.isSafe(URI.create("http://127.0.0.1.example")))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRefusedSecretIsCriticalUntilItIsReplaced(boolean hasUsers) {
        if (hasUsers) {
            token();
        }
        door.time.advance(Duration.ofMinutes(1));
        assertThat(door.auth.health().problems()).isEmpty();
        provider.secret = "regenerated";
        door.time.advance(hasUsers ? RECHECK : Duration.ofHours(1));
        assertThat(door.auth.health().healthy()).isTrue();
        assertThat(door.auth.health().problems())
                .singleElement()
                .asString()
                .contains("sso-failing:sso", "CRITICAL", "refuses the client", "--client-secret-file")
                .doesNotContain("sso:ann");
        assertThat(change("{'clientSecret':'regenerated'}").status()).isEqualTo(200);
        assertThat(door.auth.health().problems()).isEmpty();
    }

    @Test
    void aFailedLoginShowsAnOutageThatEndsByItself() {
        door.time.advance(Duration.ofMinutes(1));
        provider.failing = ".*";
        start("one.localhost", "");
        door.time.advance(Duration.ofSeconds(15));
        assertThat(door.auth.health().problems()).hasSize(1);
        provider.failing = "/token";
        door.time.advance(Duration.ofSeconds(15));
        assertThat(door.auth.health().problems()).hasSize(1);
        provider.failing = "";
        door.time.advance(Duration.ofSeconds(15));
        assertThat(door.auth.health().problems()).isEmpty();
    }
}
