package io.slipway.access.sso;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import io.slipway.access.TestDoor;
import io.slipway.access.permissions.Grant;
import io.slipway.access.permissions.Role;
import io.slipway.access.policy.PolicyState;
import io.slipway.access.teams.PreviewPaths;
import io.slipway.access.teams.TeamsView;
import io.slipway.http.HttpResponse;
import io.slipway.http.Precondition;
import io.slipway.json.Json;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.TaskIdentity;
import java.time.Duration;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exchange of ID tokens. Their claims are those in the documentation of GitHub Actions and GitLab. */
class TrustsTest {

    private static final String ACCOUNT = "ci:shop:deploy";
    private static final String MAIN = "repository=octo/store ref=refs/heads/main event_name=push";
    private static final String PULL = "repository=octo/store ref=refs/pull/7/merge event_name=pull_request";

    private final MockProvider issuer = new MockProvider();
    private final TestDoor door = new TestDoor();
    private final String admin = door.adminToken();

    @BeforeEach
    void trustGitHub() {
        door.policies = PolicyState.EMPTY.withSwitches(true, true);
        connect();
        addAccount();
        assertThat(trust("main", "'claims':{'repository':'octo/store','ref':'refs/heads/main','event_name':'push'}"))
                .isEmpty();
        assertThat(trust(
                        "pulls",
                        "'claims':{'repository':'octo/store','ref':'refs/pull/{id}/merge'},'preview':'/shop/pr-{id}'"))
                .isEmpty();
    }

    @AfterEach
    void close() {
        issuer.close();
    }

    private void addAccount() {
        var unused = door.auth.users().putCiAccount(ACCOUNT, new Grant(Role.DEVELOPER, PathId.absolute("/shop")));
        door.time.settle();
    }

    private void connect() {
        door.auth.connect(
                new PreviewPaths() {
                    @Override
                    public Set<PathId> paths() {
                        return Set.of();
                    }

                    @Override
                    public boolean isCurrent() {
                        return true;
                    }

                    @Override
                    public CompletableFuture<List<String>> othersAt(PathId path) {
                        return CompletableFuture.completedFuture(
                                path.name().equals("production") ? List.of("an app") : List.of());
                    }
                },
                () -> "https://cluster.test");
    }

    private HttpResponse.Full ask(String token, String method, String path, String body) {
        return door.ask(token, method, "/acs/api/v1" + path, body.replace('\'', '"'));
    }

    /** Returns the refusal. */
    private String trust(String name, String fields) {
        String from = fields.contains("'issuer'") ? "" : "'issuer':'" + issuer.issuer() + "',";
        return ask(admin, "PUT", "/trusts/" + name, "{'account':'" + ACCOUNT + "'," + from + fields + "}")
                .text();
    }

    private JWTClaimsSet claims(String pairs) {
        JWTClaimsSet.Builder set = new JWTClaimsSet.Builder()
                .issuer(issuer.issuer())
                .audience("slipway")
                .expirationTime(Date.from(door.time.now().plusSeconds(300)));
        Stream.of(pairs.split(" ")).map(pair -> pair.split("=", 2)).forEach(pair -> set.claim(pair[0], pair[1]));
        return set.build();
    }

    private HttpResponse.Full exchange(String idToken, String more) {
        return ask("", "POST", "/auth/exchange", "{'token':'" + idToken + "'" + more + "}");
    }

    private HttpResponse.Full exchange(String pairs) {
        return exchange(issuer.signer.apply(claims(pairs)), "");
    }

    private String token(String pairs) {
        HttpResponse.Full answer = exchange(pairs);
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return TestDoor.json(answer).path("token").asText();
    }

    private int secret(String token, String path) {
        return door.ask(token, "GET", "/secrets/v1/secret/default/" + path, "").status();
    }

    @Test
    void aBuildCanDoWhatItsBranchMayDo() {
        String main = token(MAIN);
        String pull = token(PULL);

        assertThat(secret(main, "shop/production/key")).isEqualTo(200);
        assertThat(secret(pull, "shop/pr-7/key")).isEqualTo(200);
        assertThat(Stream.of("shop/production/key", "shop/pr-8/key", "shop/pr-7/../key"))
                .allMatch(path -> secret(pull, path) / 100 == 4);
        assertThat(door.ask(pull, "DELETE", "/v2/apps/shop/production/web", "").status())
                .isEqualTo(403);
        assertThat(ask(main, "POST", "/tokens", "{'name':'longer'}").status()).isEqualTo(403);
        String stored = TestDoor.json(ask(admin, "POST", "/tokens", "{'name':'pool','uid':'" + ACCOUNT + "'}"))
                .path("id")
                .asText();
        assertThat(ask(pull, "DELETE", "/tokens/" + stored, "").status()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource({
        "repository=evil/store ref=refs/heads/main event_name=push, repository is [evil/store]",
        "repository=octo/store ref=refs/heads/main/x event_name=push, ref is [refs/heads/main/x]",
        "repository=octo/store ref=refs/heads/main event_name=pull_request_target, event_name is",
        "repository=octo/store ref=refs/heads/main event_name=push aud=other, aud is [other]",
        "repository=octo/store ref=refs/heads/main event_name=push iss=https://other.test, no trust has the issuer",
        "repository=octo/store ref=refs/pull/../merge, expected a path in lower case"
    })
    void otherClaimsAreRefusedByName(String pairs, String why) {
        assertThat(exchange(pairs).text()).contains(why).doesNotContain("\"token\"");
    }

    @Test
    void onlyAValidSignatureCounts() {
        String valid = issuer.signer.apply(claims(MAIN));

        assertThat(exchange(MockProvider.signed(claims(MAIN), MockProvider.newKey()), "")
                        .text())
                .contains("no key of its issuer");
        assertThat(exchange(new PlainJWT(claims(MAIN)).serialize(), "").text()).contains("no signed JWT");
        door.time.advance(Duration.ofMinutes(7));
        assertThat(exchange(valid, "").text()).contains("has expired");
        issuer.failing = ".*";
        door.time.advance(Duration.ofMinutes(6));
        assertThat(exchange(MAIN).text()).contains("cannot read the keys of " + issuer.issuer());
    }

    @Test
    void noPreviewTokenIsForAnEnvironmentOrAnUnconfinedPath() {
        String pull = issuer.signer.apply(claims(PULL));
        trust(
                "gitlab",
                "'claims':{'project_path':'octo/store','ref_type':'branch','ref':'{id}'},'preview':'/shop/{id}'");

        assertThat(exchange("project_path=octo/store ref_type=branch ref=fix").text())
                .contains("\"preview\":\"/shop/fix\"");
        assertThat(exchange("project_path=octo/store ref_type=branch ref=production")
                        .text())
                .contains("/shop/production is in use");
        assertThat(exchange(pull, ",'preview':'/shop/pr-8'").status()).isEqualTo(403);
        door.policies = PolicyState.EMPTY;
        assertThat(exchange(pull, "").text()).contains("slipway policy enforce");
    }

    @Test
    void tokensEndWithTheirTrustTheirAccountOrTheirTime() {
        String main = token(MAIN);
        String pull = token(PULL);
        door.restart();
        connect();
        trust("main", "'claims':{'repository':'octo/store','ref':'refs/heads/main','event_name':'push'}");
        assertThat(secret(main, "shop/key")).as("the same terms").isEqualTo(200);

        trust("main", "'claims':{'repository':'octo/other'}");
        assertThat(secret(main, "shop/key")).isEqualTo(401);
        assertThat(secret(pull, "shop/pr-7/key")).isEqualTo(200);
        door.time.advance(Duration.ofMinutes(61));
        assertThat(secret(pull, "shop/pr-7/key")).isEqualTo(401);

        var unused = door.auth.users().remove(ACCOUNT, Precondition.NONE);
        addAccount();
        assertThat(exchange(PULL).status()).as("a later account of that name").isEqualTo(403);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'claims':{}                                                                       | every token
            'claims':{'repository':'octo*'}                                                   | every token
            'issuer':'https://token.actions.githubusercontent.com','claims':{'ref':'refs/x'}  | repository_id
            'issuer':'https://gitlab.com','claims':{'ref_protected':'true'}                   | project_path
            'claims':{'sub':'a'},'preview':'/shop/pr-{id}'                                    | exactly one
            'claims':{'sub':'a'},'preview':'/shop'                                            | expected a path
            'claims':{'sub':'a'},'seconds':90000                                              | 24 hours
            """)
    void aTrustThatWouldAdmitStrangersIsRefused(String fields, String why) {
        assertThat(trust("wrong", fields)).contains(why);
    }

    @Test
    void aTaskLogsInByItsIdentityUnlessItIsInAPreview() {
        door.time.advance(Duration.ofSeconds(2));
        door.teams = TeamsView.EMPTY.withPreviews(Set.of(PathId.absolute("/shop/pr-7")));
        trust("tasks", "'issuer':'cluster','claims':{'sub':'/shop/*/worker'}");
        String own = door.auth
                .identityToken(new TaskIdentity("/shop/staging/worker", "slipway", 60))
                .orElseThrow();
        String inPreview = door.auth
                .identityToken(new TaskIdentity("/shop/pr-7/worker", "slipway", 60))
                .orElseThrow();

        assertThat(Stream.of(own, inPreview)
                        .map(token -> Json.parse(Base64.getUrlDecoder().decode(token.split("\\.")[1])))
                        .map(claims -> claims.path("team").asText()))
                .containsExactly("shop", "shop:previews");
        assertThat(secret(own, "shop/key")).as("it is no login").isEqualTo(401);
        assertThat(exchange(inPreview, "").text()).contains("task is in a preview");
        for (int status : List.of(200, 200, 403)) {
            assertThat(exchange(own, "").status()).isEqualTo(status);
            door.ask(admin, "PATCH", "/acs/identity", "{\"rotate\":true}");
        }
    }
}
