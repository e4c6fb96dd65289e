package io.slipway.access.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.access.TestDoor;
import io.slipway.access.permissions.Identity;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditTest {
    private final List<String> lines = new ArrayList<>();
    private final Audit audit =
            new Audit((kind, fields) -> lines.add(kind + " " + String.join(" ", fields)), TestDoor.PATHS);

    private static HttpRequest request(String method, String path, String body) {
        return HttpRequest.of(
                method, path, Headers.of("X-Forwarded-For", "10.0.0.1"), body.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource({
        "GET,    /v2/apps,                               false",
        "PUT,    /v2/apps/a,                             true",
        "DELETE, /v2/leader,                             true",
        "POST,   /package/search,                        false",
        "POST,   /package/install,                       true",
        "GET,    /secrets/v1/secret/default/a,           true",
        "GET,    /secrets/v1/secret/default/a?list=true, false",
        "POST,   /mesos/api/v1/scheduler,                false",
        "POST,   /mesos/teardown,                        true",
        "POST,   /mesos/api/v1/agent,                    false",
        "POST,   /service/web/form,                      false"
    })
    void changesAndReadSecretsAreRecorded(String method, String path, boolean recorded) {
        assertThat(audit.concerns(request(method, path, ""))).isEqualTo(recorded);
    }

    @ParameterizedTest
    @CsvSource({"200, done", "302, done", "401, refused", "403, refused", "429, refused", "400, failed", "500, failed"})
    void aLineHasTheOutcomeOfTheRequest(int status, String outcome) {
        audit.login(request("POST", "/login", ""), "ann", "", status);

        assertThat(lines)
                .singleElement()
                .asString()
                .startsWith("login who ann")
                .endsWith("status " + status + " outcome " + outcome);
    }

    @Test
    void aLineOfAChangeNamesItsAppsAndNotItsBody() {
        HttpRequest request = request("PUT", "/v2/apps?force=true", "[{\"id\":\"/a\",\"cmd\":\"x\"},{\"id\":\"/b\"}]");
        call(request, "ann", Identity.Kind.SERVICE, "t1", 200);

        assertThat(lines)
                .containsExactly("call who ann from " + request.remoteAddress() + " forwarded_for 10.0.0.1"
                        + " account service token t1 method PUT path /v2/apps query force=true concerns /a /b"
                        + " status 200 outcome done");
    }

    @Test
    void aLineOfADeploymentNamesIt() {
        call(request("DELETE", "/v2/deployments/d1", ""), "ann", Identity.Kind.USER, "", 200);
        call(request("PUT", "/v2/apps", "{"), "ann", Identity.Kind.USER, "", 400);

        assertThat(lines.get(0)).contains(" concerns deployment d1 ").doesNotContain("token");
        assertThat(lines.get(1)).as("an unreadable body names nothing").doesNotContain("concerns");
    }

    @Test
    void longValuesAreCut() {
        audit.login(request("POST", "/login", ""), "x".repeat(501), "", 401);

        assertThat(lines.get(0)).contains("who " + "x".repeat(500) + "... from");
    }

    /** The status, and how many lines were read. */
    private void call(HttpRequest request, String who, Identity.Kind kind, String token, int status) {
        audit.call(request, audit.targets(request), new Identity(who, kind, List.of()), token, status);
    }
}
