package io.slipway.access.http;

import static io.slipway.access.TestDoor.json;
import static io.slipway.access.TestDoor.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.access.TestDoor;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Peer;
import io.slipway.http.Servers;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GateTest {
    private final TestDoor door = new TestDoor();

    private int status(String token, String method, String path, String body) {
        return door.ask(token, method, path, body).status();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /v2/apps",
                "POST /v2/apps",
                "GET /",
                "GET /mesos/state",
                "GET /metrics",
                "POST /mesos/api/v1/scheduler",
                "POST /mesos/api/v1/agent",
                "GET /acs/api/v1/users",
                "GET /system/v1/backup",
                "GET /somewhere/new",
                "DELETE /ping",
                "HEAD /pkgpanda/active.buildinfo.full.json"
            })
    void whoIsNotKnownIsToldHowToLogIn(String line) {
        String[] parts = line.split(" ");
        HttpResponse.Full answer = door.ask("", parts[0], parts[1], "");

        assertThat(answer.status()).isEqualTo(401);
        assertThat(answer.headers().first("WWW-Authenticate")).contains("acsjwt");
        assertThat(answer.text()).contains("slipway auth login");
        assertThat(door.inside).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET /ping", "HEAD /", "GET /package/locks/abc"})
    void whatIsOpenNeedsNoLogin(String line) {
        String[] parts = line.split(" ");

        assertThat(status("", parts[0], parts[1], "")).isEqualTo(200);
    }

    @Test
    void aTokenIsTakenInAllForms() {
        String token = door.adminToken();
        HttpRequest bearer =
                HttpRequest.of("GET", "/v2/apps", Headers.of("Authorization", "Bearer " + token), new byte[0]);

        assertThat(status(token, "GET", "/v2/apps", "")).isEqualTo(200);
        assertThat(door.ask(bearer).status()).isEqualTo(200);
        assertThat(door.ask(bearer.withHeaders(Headers.of("Authorization", "Token " + token)))
                        .status())
                .isEqualTo(200);
        assertThat(status(token + "x", "GET", "/v2/apps", "")).isEqualTo(401);
    }

    @Test
    void twoAuthorizationFieldsAreNone() {
        String token = door.adminToken();
        Headers headers = Headers.of("Authorization", "token=" + token, "Authorization", "token=other");

        assertThat(door.ask(HttpRequest.of("GET", "/v2/apps", headers, new byte[0]))
                        .status())
                .isEqualTo(401);
    }

    @Test
    void aViewerReadsAndChangesNothing() {
        String viewer = door.userWith("ann", "viewer");

        assertThat(status(viewer, "GET", "/v2/apps", "")).isEqualTo(200);
        assertThat(status(viewer, "POST", "/mesos/api/v1", "{\"type\":\"GET_AGENTS\"}"))
                .isEqualTo(200);
        assertThat(status(viewer, "POST", "/mesos/api/v1", "{\"type\":\"TEARDOWN\"}"))
                .isEqualTo(403);
        assertThat(status(viewer, "POST", "/mesos/api/v1", "\0protobuf")).isEqualTo(403);
        assertThat(status(viewer, "POST", "/v2/apps", "{\"id\":\"/a\"}")).isEqualTo(403);
        assertThat(status(viewer, "POST", "/package/install", "{}")).isEqualTo(403);
        assertThat(status(viewer, "POST", "/package/search", "{}")).isEqualTo(200);
        assertThat(status(viewer, "DELETE", "/v2/leader", "")).isEqualTo(403);
        assertThat(status(viewer, "GET", "/acs/api/v1/users", "")).isEqualTo(403);
    }

    @Test
    void anOperatorDoesEverythingButUsersKeysAuditAndBackup() {
        String operator = door.userWith("ops", "operator");

        assertThat(status(operator, "POST", "/v2/apps", "{\"id\":\"/a\"}")).isEqualTo(200);
        assertThat(status(operator, "POST", "/package/repository/add", "{}")).isEqualTo(200);
        assertThat(status(operator, "POST", "/system/v1/masters", "{}")).isEqualTo(200);
        assertThat(status(operator, "PUT", "/acs/api/v1/users/eve", "{\"password\":\"12345678\"}"))
                .isEqualTo(403);
        assertThat(status(operator, "POST", "/acs/api/v1/auth/keys/rotate", "")).isEqualTo(403);
        assertThat(status(operator, "GET", "/system/v1/audit", "")).isEqualTo(403);
        assertThat(status(operator, "GET", "/system/v1/backup", "")).isEqualTo(403);
        assertThat(status(operator, "POST", "/system/v1/join-tokens", "")).isEqualTo(403);
    }

    @Test
    void aDeveloperChangesWhatIsBelowTheirPathsOnly() {
        String dev = door.userWith("dev", "developer /team");

        assertThat(status(dev, "POST", "/v2/apps", "{\"id\":\"/team/a\"}")).isEqualTo(200);
        assertThat(status(dev, "POST", "/v2/apps", "{\"id\":\"team/a\"}")).isEqualTo(200);
        assertThat(status(dev, "POST", "/v2/apps", "{\"id\":\"/team/../other\"}"))
                .isEqualTo(403);
        assertThat(status(dev, "POST", "/v2/apps", "{\"id\":\"/teams/a\"}")).isEqualTo(403);
        assertThat(status(dev, "POST", "/v2/apps", "{}")).isEqualTo(403);
        assertThat(status(dev, "POST", "/v2/apps", "{")).isEqualTo(400);
        assertThat(status(dev, "PUT", "/v2/apps", "[{\"id\":\"/team/a\"},{\"id\":\"/b\"}]"))
                .isEqualTo(403);
        assertThat(status(dev, "PUT", "/v2/apps//team/a", "{\"id\":\"/b\"}")).isEqualTo(200);
        assertThat(status(dev, "DELETE", "/service/marathon/v2/apps/other", "")).isEqualTo(403);
        assertThat(status(dev, "PUT", "/v2/groups", "{\"id\":\"/team\",\"apps\":[{\"id\":\"a\"}]}"))
                .isEqualTo(200);
        assertThat(status(dev, "PUT", "/v2/groups", "{\"groups\":[{\"id\":\"team\"}]}"))
                .isEqualTo(403);
        assertThat(status(dev, "PATCH", "/v2/groups/team", "{\"enforceRole\":true}"))
                .isEqualTo(403);
    }

    @Test
    void secretsFollowThePathsOfApps() {
        String dev = door.userWith("dev", "developer /team");
        String viewer = door.userWith("ann", "viewer");
        String store = "/secrets/v1/secret/default";
        String value = "{\"value\":\"hunter2\"}";

        assertThat(status(dev, "PUT", store + "/team/db", value)).isEqualTo(200);
        assertThat(status(dev, "GET", store + "/team/db", "")).isEqualTo(200);
        assertThat(status(dev, "PUT", store + "/teams/db", value)).isEqualTo(403);
        assertThat(status(dev, "GET", store + "/db", "")).isEqualTo(403);
        assertThat(status(dev, "GET", store + "/?list=true", "")).isEqualTo(200);
        assertThat(status(viewer, "GET", store + "?list=true", "")).isEqualTo(200);
        assertThat(status(viewer, "GET", store + "/team/db?list=false", "")).isEqualTo(403);
        assertThat(status(viewer, "DELETE", store + "/team/db?list=true", "")).isEqualTo(403);
        assertThat(door.audit.toString()).doesNotContain("hunter2");
        assertThat(door.audit.stream().filter(line -> line.contains(store + "/team/db") && line.contains("GET")))
                .as("who reads a secret is written down")
                .hasSize(2);
    }

    @Test
    void aTaskKeepsSecretsBelowThePathOfItsApp() {
        HttpRequest put = HttpRequest.json("PUT", "/secrets/v1/secret/default/ci/jenkins/admin", "{}")
                .withPeer(new Peer("c", Peer.Role.AGENT, "a1"));

        assertThat(door.ask(put.withHeaders(Headers.of(Callers.TASK, "ci_jenkins.instance-1._app.1")))
                        .status())
                .isEqualTo(200);
        assertThat(door.ask(put.withHeaders(Headers.of(Callers.TASK, "ci_other.instance-1._app.1")))
                        .status())
                .isEqualTo(403);
        assertThat(door.ask(put.withHeaders(Headers.of(Callers.TASK, "any"))).status())
                .isEqualTo(403);
        assertThat(door.ask(put).status()).as("the agent itself").isEqualTo(403);
    }

    /** The rules themselves are in {@code ResultReviewTest}. */
    @Test
    void changesCarryWhatJudgesTheirResults() {
        Group none = Group.empty(PathId.ROOT, Instant.EPOCH);
        Group foreign = none.withApp(AppDefinition.of(PathId.parse("/other")).build(), Instant.EPOCH);
        String dev = door.userWith("dev", "developer /team");
        List<HttpRequest> changes = List.of(
                request(dev, "PUT", "/v2/apps/team/a", "{\"version\":\"2026-01-01T00:00:00.000Z\"}"),
                request(dev, "DELETE", "/v2/deployments/1", ""),
                request(dev, "POST", "/service/marathon/v2/groups", "{\"id\":\"/team\"}"));
        for (HttpRequest change : changes) {
            assertThat(door.ask(change).status()).isEqualTo(200);
            assertThat(door.onBehalf(change).status()).isEqualTo(200);
        }

        assertThat(door.inside).hasSize(6).allSatisfy(request -> {
            ChangeReview review = request.attached(ChangeReview.class).orElseThrow();
            assertThatThrownBy(() -> review.check(none, foreign)).hasMessageContaining("dev may not change /other");
            assertThatThrownBy(() -> review.checkEnding(Set.of(PathId.parse("/other"))))
                    .hasMessageContaining("dev may not change /other");
        });
        door.ask(door.adminToken(), "DELETE", "/acs/api/v1/users/dev/grants?role=developer&path=/team", "");
        ChangeReview late = door.inside.get(0).attached(ChangeReview.class).orElseThrow();
        assertThatThrownBy(() -> late.checkEnding(Set.of(PathId.parse("/team/a"))))
                .as("a right that was taken away while the request waited")
                .hasMessageContaining("dev may not change /team/a");
        door.ask(door.adminToken(), "DELETE", "/acs/api/v1/users/dev", "");
        assertThatThrownBy(() -> late.checkEnding(Set.of())).hasMessageContaining("log in again");
    }

    @Test
    void onlyOperatorsEndFrameworksAlsoByUninstallingPackages() {
        String dev = door.userWith("dev", "developer /team");
        assertThat(door.masterOnBehalf(request(dev, "POST", "/teardown", "frameworkId=f"))
                        .status())
                .isEqualTo(403);
        assertThat(door.masterOnBehalf(request(dev, "GET", "/state", "")).status())
                .isEqualTo(200);
        assertThat(door.masterOnBehalf(request(door.userWith("op", "operator"), "POST", "/teardown", "frameworkId=f"))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void whatThePackagesAskForIsJudgedByTheRightsOfWhoeverAskedThem() {
        String dev = door.userWith("dev", "developer /team");

        assertThat(door.onBehalf(request(dev, "POST", "/v2/apps", "{\"id\":\"/team/kafka\"}"))
                        .status())
                .isEqualTo(200);
        assertThat(door.onBehalf(request(dev, "POST", "/v2/apps", "{\"id\":\"/kafka\"}"))
                        .status())
                .isEqualTo(403);
        assertThat(door.onBehalf(request("", "DELETE", "/v2/apps/team/kafka", ""))
                        .status())
                .isEqualTo(401);
        assertThat(door.onBehalf(request("", "GET", "/v2/apps", "")).status()).isEqualTo(200);
    }

    @Test
    void aCookieIsHandedOnAsATokenAndChangesOnlyWhatAPageOfThisSiteAsksFor() {
        String token = door.adminToken();
        Headers cookie = Headers.of("Cookie", "a=b; dcos-acs-auth-cookie=" + token, "Host", "slipway:7070");
        byte[] body = "{\"id\":\"/a\"}".getBytes(StandardCharsets.UTF_8);

        assertThat(door.ask(HttpRequest.of("GET", "/v2/apps", cookie, new byte[0]))
                        .status())
                .isEqualTo(200);
        assertThat(door.inside.get(0).headers().all("Cookie")).isEmpty();
        assertThat(door.inside.get(0).headers().all("Authorization")).containsExactly("token=" + token);
        assertThat(door.ask(HttpRequest.of("POST", "/v2/apps", cookie, body)).status())
                .isEqualTo(403);
        for (Headers foreign : List.of(
                cookie.with("Origin", "http://evil:7070"),
                cookie.with("Origin", "null"),
                cookie.with("Sec-Fetch-Site", "same-site"),
                cookie.with("Sec-Fetch-Site", "cross-site").with("X-Requested-With", "x"))) {
            assertThat(door.ask(HttpRequest.of("POST", "/v2/apps", foreign, body))
                            .status())
                    .isEqualTo(403);
        }
        for (Headers own : List.of(
                cookie.with("Origin", "http://slipway:7070"),
                cookie.with("Sec-Fetch-Site", "same-origin"),
                cookie.with("X-Requested-With", "x"))) {
            assertThat(door.ask(HttpRequest.of("POST", "/v2/apps", own, body)).status())
                    .isEqualTo(200);
        }
    }

    @Test
    void aBrowserGetsTheFormToLogInWhereverItGoes() {
        Headers browser = Headers.of("Accept", "text/html,*/*");
        HttpResponse.Full answer = door.ask(HttpRequest.of("GET", "/v2/apps?id=%22%3Cb%3E&x=1", browser, new byte[0]));

        assertThat(answer.status()).isEqualTo(401);
        assertThat(answer.text())
                .contains("<form method=\"post\" action=\"/login\">", "value=\"/v2/apps?id=%22%3Cb%3E&amp;x=1\"");
        assertThat(door.ask(HttpRequest.of("POST", "/v2/apps", browser, new byte[0]))
                        .text())
                .contains("slipway auth login");
    }

    @Test
    void aStreamEndsWithTheRightToIt() {
        String admin = door.adminToken();
        String user = "/acs/api/v1/users/%s";
        Map<String, Runnable> ends = new LinkedHashMap<>();
        String loggedOut = door.userWith("a", "viewer");
        ends.put(loggedOut, () -> door.ask(loggedOut, "POST", "/acs/api/v1/auth/logout", ""));
        ends.put(door.userWith("b", "viewer"), () -> door.ask(admin, "DELETE", user.formatted("b"), ""));
        ends.put(
                door.userWith("c", "viewer"),
                () -> door.ask(admin, "PATCH", user.formatted("c"), "{\"password\":\"a new password\"}"));
        ends.put(
                door.userWith("d", "viewer"),
                () -> door.ask(admin, "DELETE", user.formatted("d") + "/grants?role=viewer", ""));
        ends.put(
                json(door.ask(
                                door.userWith("e", "viewer"),
                                "POST",
                                "/acs/api/v1/tokens",
                                "{\"name\":\"t\",\"expires\":\"60s\"}"))
                        .path("token")
                        .asText(),
                () -> door.time.advance(Duration.ofSeconds(60)));
        ends.forEach((token, end) -> {
            TestSink stays = open(admin);
            TestSink sink = open(token);
            door.time.advance(Duration.ofSeconds(5));
            assertThat(sink.closed).isFalse();
            end.run();
            door.time.advance(LongLivedResponses.CHECK_PERIOD);
            assertThat(sink.closed).isTrue();
            assertThat(stays.closed).isFalse();
        });
    }

    @Test
    void whatAServiceSendsEndsToo() {
        String admin = door.adminToken();
        String dev = door.userWith("dev", "developer /team");
        List<String> ended = new ArrayList<>();
        for (String token : List.of(admin, dev, "of-the-service")) {
            door.answers(new HttpResponse.Relay(
                    Headers.NONE,
                    Servers.only(URI.create("http://h:1")),
                    2,
                    Headers.NONE,
                    (name, value) -> Optional.of(value)));
            HttpResponse answer = door.answer(request(token, "GET", "/service/web/stream", ""));
            ((HttpResponse.Relay) answer).servers().next().orElseThrow().begun(() -> ended.add(token));
        }
        door.time.advance(Duration.ofSeconds(5));
        assertThat(ended).isEmpty();
        door.ask(admin, "PUT", "/acs/api/v1/users/dev/grants", "{\"role\":\"viewer\",\"path\":\"/\"}");
        door.time.advance(LongLivedResponses.CHECK_PERIOD);
        assertThat(ended).as("with other rights they ask again").containsExactly(dev);
    }

    private TestSink open(String token) {
        TestSink sink = new TestSink();
        door.answers(new HttpResponse.Stream(200, Headers.NONE, opened -> opened.send(new byte[1])));
        HttpResponse answer = door.answer(request(token, "GET", "/v2/events", ""));
        assertThat(answer).isInstanceOf(HttpResponse.Stream.class);
        ((HttpResponse.Stream) answer).body().open(sink);
        assertThat(sink.pieces).isEqualTo(1);
        return sink;
    }

    private static final class TestSink implements HttpResponse.StreamSink {
        private boolean closed;
        private int pieces;

        @Override
        public boolean send(byte[] piece) {
            pieces++;
            return !closed;
        }

        @Override
        public void close() {
            closed = true;
        }

        @Override
        public void onClose(Runnable action) {}
    }

    @Test
    void nameAndPasswordCountAsALoginForClientsThatKnowNothingElse() {
        String dev = door.userWith("dev", "operator");
        String api = json(door.ask(dev, "POST", "/acs/api/v1/tokens", "{\"name\":\"t\"}"))
                .path("token")
                .asText();
        door.audit.clear();

        for (int i = 0; i < 10; i++) {
            assertThat(door.ask(basic("dev", "dev password")).status()).isEqualTo(200);
        }
        assertThat(door.audit.stream().filter(line -> line.contains("login")))
                .as("one login")
                .hasSize(1);
        assertThat(door.inside.get(0).headers().first("Authorization").orElse(""))
                .startsWith("token=");
        assertThat(door.ask(basic("dev", api)).status()).isEqualTo(200);
        assertThat(door.ask(basic("admin", api)).status())
                .as("of somebody else")
                .isEqualTo(401);
        assertThat(door.ask(basic("dev", "")).status()).isEqualTo(401);

        String change = "{\"password\":\"another password\"}";
        door.ask(door.adminToken(), "PATCH", "/acs/api/v1/users/dev", change);
        assertThat(door.ask(basic("dev", "dev password")).status()).isEqualTo(401);
        assertThat(door.ask(basic("dev", "another password")).status()).isEqualTo(200);
        for (int i = 0; i < 6; i++) {
            assertThat(door.ask(basic("dev", "guess " + i)).status()).isEqualTo(401);
        }
        assertThat(door.ask(basic("dev", "guess")).status()).isEqualTo(429);
        assertThat(door.ask(basic("dev", "another password")).status())
                .as("who is in stays in")
                .isEqualTo(200);
    }

    private static HttpRequest basic(String uid, String password) {
        String text = Base64.getEncoder().encodeToString((uid + ":" + password).getBytes(StandardCharsets.UTF_8));
        return HttpRequest.of("GET", "/v2/apps", Headers.of("Authorization", "Basic " + text), new byte[0]);
    }

    @Test
    void aMasterWithoutALeaderDoesNotCallATokenWrongThatItDoesNotKnow() {
        TestDoor other = new TestDoor();
        String known = door.adminToken();
        String elsewhere = other.adminToken();
        assertThat(status(elsewhere, "GET", "/v2/apps", "")).isEqualTo(401);

        door.awaits("m2 and m3 have to run");
        HttpResponse.Full answer = door.ask(elsewhere, "GET", "/v2/apps", "");
        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.headers().first("Retry-After")).isPresent();
        assertThat(answer.text()).contains("no master leads", "m2 and m3 have to run");
        assertThat(status(known, "GET", "/v2/apps", "")).isEqualTo(200);
        assertThat(status("nonsense", "GET", "/v2/apps", "")).isEqualTo(401);
        door.time.advance(Duration.ofDays(6));
        assertThat(status(elsewhere, "GET", "/v2/apps", "")).as("expired").isEqualTo(401);
    }

    @Test
    void aLinkFromElsewhereReadsAndDoesNotLogOut() {
        Headers cookie = Headers.of("Cookie", "dcos-acs-auth-cookie=" + door.adminToken(), "Host", "slipway:7070");
        Headers link = cookie.with("Sec-Fetch-Site", "cross-site");
        String logout = "/acs/api/v1/auth/logout";

        assertThat(door.ask(HttpRequest.of("GET", "/v2/apps", link, new byte[0]))
                        .status())
                .isEqualTo(200);
        assertThat(door.ask(HttpRequest.of("GET", logout, link, new byte[0])).status())
                .isEqualTo(403);
        assertThat(door.ask(HttpRequest.of("GET", logout, cookie.with("Referer", "http://mail/"), new byte[0]))
                        .status())
                .isEqualTo(403);
        assertThat(door.ask(HttpRequest.of("GET", logout, cookie.with("Referer", "http://slipway:7070/x"), new byte[0]))
                        .status())
                .isEqualTo(204);
    }

    @Test
    void anAgentJoinsByTokenOrCertificateAndATaskOnlyReads() {
        HttpRequest join = HttpRequest.of("POST", "/mesos/api/v1/agent", Headers.NONE, new byte[0]);
        HttpRequest byToken = join.withHeaders(TestDoor.JOIN_TOKEN.addTo(Headers.NONE));
        HttpRequest byCertificate = join.withPeer(new Peer("c", Peer.Role.AGENT, "a1"));
        HttpRequest byTask = byCertificate.withHeaders(Headers.of(Callers.TASK, "t1"));
        HttpRequest read = HttpRequest.get("/v2/apps").withPeer(new Peer("c", Peer.Role.AGENT, "a1"));
        HttpRequest write =
                HttpRequest.json("POST", "/v2/apps", "{\"id\":\"/a\"}").withPeer(new Peer("c", Peer.Role.MASTER, "m1"));

        assertThat(door.ask(byToken).status()).isEqualTo(200);
        assertThat(door.ask(byCertificate).status()).isEqualTo(200);
        assertThat(door.ask(byTask).status()).isEqualTo(403);
        assertThat(door.ask(read).status()).isEqualTo(200);
        assertThat(door.ask(read.withHeaders(Headers.of(Callers.TASK, "t1"))).status())
                .isEqualTo(200);
        assertThat(door.ask(write).status()).isEqualTo(403);
    }

    @Test
    void aBadTokenIsNotMadeGoodByTheCertificateOfWhoeverHandsItOn() {
        HttpRequest request = request("nonsense", "POST", "/v2/apps", "{\"id\":\"/a\"}")
                .withPeer(new Peer("c", Peer.Role.MASTER, "m1"));

        assertThat(door.ask(request).status()).isEqualTo(401);
    }

    @Test
    void theAuditLogTellsWhoChangedWhatAndHoldsNoSecret() {
        String dev = door.userWith("dev", "developer /team");
        status(dev, "POST", "/v2/apps", "{\"id\":\"/team/a\",\"env\":{\"KEY\":\"hush\"}}");
        status(dev, "POST", "/v2/apps", "{\"id\":\"/b\"}");
        status(dev, "GET", "/v2/apps", "");
        door.login("dev", "wrong password");
        String log = door.audit.toString();

        assertThat(log)
                .contains("who, dev")
                .contains("path, /v2/apps, concerns, /team/a, status, 200, outcome, done")
                .contains("path, /v2/apps, concerns, /b, status, 403, outcome, refused")
                .contains("path, /acs/api/v1/users/dev, action, credentials, status, 201")
                .doesNotContain("hush", "password", TestDoor.PASSWORD, dev, "GET");
    }
}
