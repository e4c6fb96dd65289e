package io.slipway.access.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.access.TestDoor;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Peer;
import io.slipway.marathonapi.PathId;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who may use the service of /team/web. */
class VisitorsTest {
    private static final String COOKIE = "dcos-acs-auth-cookie=";
    private static final String BASIC =
            "Basic " + Base64.getEncoder().encodeToString("ann:secret".getBytes(StandardCharsets.UTF_8));

    private final TestDoor door = new TestDoor();

    private Visitors.Decision judge(String... fields) {
        HttpRequest request = HttpRequest.of("GET", "/service/web/a", Headers.of(fields), new byte[0]);
        return door.visitors().judge(request, PathId.parse("/team/web"), false);
    }

    @Test
    void aWebSocketSaysWhateverItLikesAndSoIsNoReading() {
        String viewer = "token=" + door.userWith("ann", "viewer /team");
        String developer = "token=" + door.userWith("dev", "developer /team");
        String cookie = "dcos-acs-auth-cookie=" + developer.substring("token=".length());

        assertThat(judge("Authorization", viewer)).isInstanceOf(Visitors.Admitted.class);
        assertThat(judge("Authorization", viewer, "Upgrade", "h2c")).isInstanceOf(Visitors.Admitted.class);
        assertThat(judge("Authorization", viewer, "Upgrade", "WebSocket")).isInstanceOf(Visitors.Refused.class);
        assertThat(judge("Authorization", developer, "Upgrade", "websocket")).isInstanceOf(Visitors.Admitted.class);
        assertThat(judge("Cookie", cookie, "Upgrade", "websocket", "Host", "a", "Origin", "http://b"))
                .as("from a page of another site")
                .isInstanceOf(Visitors.Refused.class);
        assertThat(judge("Cookie", cookie, "Upgrade", "websocket", "Host", "a", "Origin", "http://a"))
                .isInstanceOf(Visitors.Admitted.class);
    }

    private Visitors.Decision judge(String method, boolean ownLogin, String... fields) {
        HttpRequest request = HttpRequest.of(method, "/service/web/a", Headers.of(fields), new byte[0]);
        return door.visitors().judge(request, PathId.parse("/team/web"), ownLogin);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            viewer /team,    GET,  member
            viewer /team,    POST, refused
            developer /team, POST, member
            developer /,     POST, member
            viewer /,        GET,  refused
            developer /bank, GET,  refused
            developer /lab,  POST, guest
            viewer /lab,     GET,  guest
            viewer /lab,     POST, refused
            task lab,        POST, guest
            task tools,      GET,  refused
            """)
    void aClosedTeamsServiceIsForItsMembersAndThoseItIsSharedWith(String caller, String method, String expected) {
        Headers fields = caller.startsWith("task")
                ? Headers.of(
                        "Authorization",
                        "Bearer 0123456789abcdef",
                        Callers.TASK,
                        caller.substring(5) + "_a.instance-1._app.1")
                : Headers.of("Authorization", "token=" + door.userWith("ann", caller));

        Visitors.Decision decision = door.visitors()
                .judge(
                        HttpRequest.of(method, "/service/web/a", fields, new byte[0]),
                        PathId.parse("/team/web"),
                        false,
                        Optional.of("lab"::equals));

        assertThat(decision instanceof Visitors.Admitted admitted ? (admitted.guest() ? "guest" : "member") : "refused")
                .isEqualTo(expected);
    }

    private static Headers admitted(Visitors.Decision decision) {
        assertThat(decision).isInstanceOf(Visitors.Admitted.class);
        return ((Visitors.Admitted) decision).fields();
    }

    @Test
    void theClustersOwnCredentialsStayHereAndTheServicesGoOn() {
        String token = door.adminToken();

        Headers byField = admitted(judge("Authorization", "token=" + token, "Cookie", COOKIE + "x; s=1"));
        assertThat(byField.all("Authorization")).isEmpty();
        assertThat(byField.all("Cookie")).containsExactly("s=1");

        Headers byCookie = admitted(judge("Authorization", BASIC, "Cookie", COOKIE + token));
        assertThat(byCookie.all("Authorization")).containsExactly(BASIC);
        assertThat(byCookie.all("Cookie")).isEmpty();
    }

    @Test
    void strangersAreRefusedUnlessTheServiceHasItsOwnLogin() {
        assertThat(status(judge())).isEqualTo(401);
        assertThat(status(judge("Authorization", BASIC))).isEqualTo(401);
        HttpResponse.Full page = (HttpResponse.Full) ((Visitors.Refused) judge("Accept", "text/html")).answer();
        assertThat(page.text()).contains("<form", "value=\"/service/web/a\"");

        assertThat(admitted(judge("POST", true, "Authorization", BASIC)).all("Authorization"))
                .containsExactly(BASIC);
        assertThat(admitted(judge("GET", true, "Authorization", "token=" + door.adminToken()))
                        .all("Authorization"))
                .as("never the cluster's")
                .isEmpty();
    }

    @Test
    void anAgentsCertificateDoesNotHelpATaskWithoutAToken() {
        HttpRequest wrong = HttpRequest.of(
                        "GET", "/service/web/a", Headers.of("Authorization", "token=of-a-task-that-ended"), new byte[0])
                .withPeer(new Peer("c", Peer.Role.AGENT, "a1"));
        assertThat(status(door.visitors().judge(wrong, PathId.parse("/team/web"), false)))
                .isEqualTo(401);
    }

    @Test
    void rightsFollowThePathOfTheApp() {
        String viewer = "token=" + door.userWith("ann", "viewer /team");
        String developer = "token=" + door.userWith("dev", "developer /team");
        String other = "token=" + door.userWith("eve", "developer /other");

        admitted(judge("GET", false, "Authorization", viewer));
        assertThat(status(judge("POST", false, "Authorization", viewer))).isEqualTo(403);
        admitted(judge("POST", false, "Authorization", developer));
        assertThat(status(judge("GET", false, "Authorization", other))).isEqualTo(403);
        String cookie = COOKIE + developer.substring("token=".length());
        assertThat(status(judge("POST", false, "Cookie", cookie)))
                .as("a page of another site could make it")
                .isEqualTo(403);
    }

    @Test
    void aMasterWithoutALeaderDoesNotCallATokenWrongThatItDoesNotKnow() {
        String elsewhere = "token=" + new TestDoor().adminToken();
        assertThat(status(judge("Authorization", elsewhere))).isEqualTo(401);
        door.awaits("m2");
        assertThat(status(judge("Authorization", elsewhere))).isEqualTo(503);
        assertThat(status(judge())).isEqualTo(401);
    }

    private static int status(Visitors.Decision decision) {
        HttpResponse answer = ((Visitors.Refused) decision).answer();
        return answer.status();
    }
}
