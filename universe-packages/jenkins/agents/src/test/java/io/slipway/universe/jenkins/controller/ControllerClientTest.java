package io.slipway.universe.jenkins.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.universe.jenkins.pool.Action.Outcome;
import io.slipway.universe.jenkins.pool.PlaceholderNodes;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ControllerClientTest {
    private static final PlaceholderNodes PLACEHOLDERS = new PlaceholderNodes("ab12", List.of());

    private final Script script = new Script();

    /** Expects requests in a fixed order and returns their responses. */
    private static final class Script implements HttpTransport {
        private final Deque<String> expected = new ArrayDeque<>();
        private final Deque<HttpResponse.Full> responses = new ArrayDeque<>();
        private final List<HttpRequest> requests = new ArrayList<>();

        Script on(String call, int status, Headers headers, String body) {
            expected.add(call);
            responses.add(new HttpResponse.Full(status, headers, body.getBytes(StandardCharsets.UTF_8)));
            return this;
        }

        Script on(String call, int status, String body) {
            return on(call, status, Headers.NONE, body);
        }

        @Override
        public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
            assertThat(request.method() + " " + request.path()).isEqualTo(expected.poll());
            requests.add(request);
            return CompletableFuture.completedFuture(responses.remove());
        }

        @Override
        public StreamHandle stream(HttpRequest request, StreamListener listener) {
            throw new AssertionError("not a stream");
        }
    }

    private ControllerClient client(@Nullable ControllerType dialect, String token) {
        return new ControllerClient(
                URI.create("http://ci/jenkins"), script, dialect, "admin", token, true, PLACEHOLDERS);
    }

    private static String node(boolean held, boolean busy) {
        return "{\"displayName\":\"n\",\"offline\":" + held + ",\"temporarilyOffline\":" + held
                + ",\"executors\":[{\"idle\":" + !busy + "}]}";
    }

    @Test
    void sendsACrumbWithItsSessionWithoutAToken() {
        script.on(
                        "GET /crumbIssuer/api/json",
                        200,
                        Headers.of("Set-Cookie", "JSESSIONID=abc; Path=/; HttpOnly"),
                        "{\"crumbRequestField\":\"Jenkins-Crumb\",\"crumb\":\"c1\"}")
                .on("POST /computer/n/doDelete", 302, Headers.of("Location", "/computer/"), "")
                .on("POST /computer/m/doDelete", 302, Headers.of("Location", "/computer/"), "");
        ControllerClient client = client(ControllerType.JENKINS, "");

        assertThat(client.delete("n").join()).isEqualTo(Outcome.DONE);
        assertThat(client.delete("m").join()).isEqualTo(Outcome.DONE);

        assertThat(script.requests.get(2).headers().first("Jenkins-Crumb")).contains("c1");
        assertThat(script.requests.get(2).headers().first("Cookie")).contains("JSESSIONID=abc");
        assertThat(script.requests.get(2).headers().first("Authorization")).isEmpty();
    }

    @Test
    void sendsNoCrumbWithAToken() {
        script.on("POST /computer/n/doDelete", 404, "");

        assertThat(client(ControllerType.JENKINS, "secret").delete("n").join()).isEqualTo(Outcome.DONE);
        assertThat(script.requests.get(0).headers().first("Authorization")).contains("Basic YWRtaW46c2VjcmV0");
    }

    @Test
    void takesANodeOfflineOnceAndKeepsItsBuild() {
        script.on("GET /computer/n/api/json", 200, node(false, true))
                .on("POST /computer/n/toggleOffline", 302, Headers.of("Location", "."), "")
                .on("GET /computer/n/api/json", 200, node(true, true));
        ControllerClient client = client(ControllerType.JENKINS, "secret");
        assertThat(client.retire("n").join()).isEqualTo(Outcome.BUSY);

        script.on("GET /computer/n/api/json", 200, node(true, false))
                .on("POST /computer/n/doDelete", 302, Headers.of("Location", "/computer/"), "");
        assertThat(client.retire("n").join()).isEqualTo(Outcome.DONE);
        assertThat(script.expected).isEmpty();
    }

    @Test
    void reportsMissingPermissions() {
        script.on("POST /computer/n/doDelete", 403, "<html><b>admin is missing the Agent/Delete permission</b></html>");

        assertThatThrownBy(() ->
                        client(ControllerType.JENKINS, "secret").delete("n").join())
                .hasMessageContaining("403 admin is missing the Agent/Delete permission")
                .hasMessageContaining("Agent/Create, Configure, Connect, Disconnect and Delete");
    }

    @Test
    void reportsAnInvalidToken() {
        script.on("GET /queue/api/json", 401, "<html>Invalid password/token for user: admin</html>");

        assertThatThrownBy(() -> client(ControllerType.JENKINS, "wrong").queue().join())
                .hasMessageContaining("401 Invalid password/token for user: admin; check the user and its API token");
    }

    @Test
    void jenkinsAgentsReadTheirSecretFromAnOpenFile() {
        script.on(
                "GET /computer/n/jenkins-agent.jnlp",
                200,
                "<jnlp><application-desc><argument>0123456789abcdef</argument><argument>n</argument></application-desc></jnlp>");
        ControllerClient client = client(ControllerType.JENKINS, "secret");

        assertThat(client.credential("n").join()).isEqualTo("0123456789abcdef\n");
        assertThat(client.program("n").address()).isEqualTo("http://ci/jenkins/jnlpJars/agent.jar");
        assertThat(client.program("n").arguments())
                .containsExactly(
                        "-url",
                        "http://ci/jenkins/",
                        "-name",
                        "n",
                        "-secret",
                        "@/dev/fd/3",
                        "-workDir",
                        "work",
                        "-webSocket");
    }

    @Test
    void rejectsResponsesWithAnUnexpectedStructure() {
        script.on("GET /queue/api/json", 200, "<html>Please wait while Jenkins is getting ready to work</html>");
        assertThatThrownBy(
                        () -> client(ControllerType.JENKINS, "secret").queue().join())
                .hasMessageContaining("not JSON: Please wait");

        script.on("GET /computer/api/json", 200, "{}");
        assertThatThrownBy(
                        () -> client(ControllerType.JENKINS, "secret").nodes().join())
                .hasMessageContaining("no list 'computer'");
    }

    @ParameterizedTest
    @CsvSource({"2.541.3, 17-", "2.545, 21-", "2.555.1.36485, 21-", "'', 21-"})
    void returnsTheJavaVersionsForAgents(String version, String jdk) {
        ControllerClient client = client(ControllerType.JENKINS, "secret");
        script.on("GET /computer/api/json", 200, Headers.of("X-Jenkins", version), "{\"computer\":[]}");
        client.nodes().join();
        assertThat(client.jdk()).isEqualTo(jdk);
        assertThat(client(ControllerType.HUDSON, "secret").jdk()).isEqualTo("17-23");
    }

    @Test
    void detectsTheTypeByTheFirstPage() {
        script.on("GET /", 200, Headers.of("X-Hudson", "3.3.2"), "").on("GET /computer/api/json", 200, "{}");
        ControllerClient client = client(null, "secret");
        assertThat(client.isKnown()).isFalse();

        assertThatThrownBy(() -> client.nodes().join()).hasMessageContaining("no list");
        assertThat(client.program("n").jar()).isEqualTo("slave.jar");

        script.on("GET /", 200, "<html>It works!</html>");
        assertThatThrownBy(() -> client(null, "secret").nodes().join())
                .hasMessageContaining("did not identify itself as Jenkins or Hudson: 200 It works!");
    }
}
