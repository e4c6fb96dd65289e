package io.slipway.http.paths;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.http.Router;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PathTableTest {
    private static final Routes.Action<String> ECHO =
            (api, request, path) -> CompletableFuture.completedStage(HttpResponse.text(200, api + path.values()));
    private static final Routes<String> ROUTES = Routes.of(
            Route.of("show", "GET", "/jobs/{id...?}", Need.VIEW, "")
                    .follower(Follower.READ)
                    .by(ECHO),
            Route.of("end", "DELETE", "/jobs/{id...?}", Need.CHANGE, "")
                    .about(Target.parameter("id"))
                    .by(ECHO),
            Route.of("pause", "POST", "/jobs/{id...}/pause", Need.OPERATE, "")
                    .sharesPath()
                    .by(ECHO),
            Route.of("endAll", "DELETE", "/jobs/all", Need.OPERATE, "").by(ECHO));
    private static final Component JOBS = Component.of("jobs", "/jobs", "/runs")
            .serves(ROUTES)
            .passes(Route.passed("", "/runs/{id}/log|out", Need.LOGIN, "").follower(Follower.HERE));

    private static final PathTable TABLE = new PathTable(List.of(
            JOBS,
            JOBS.alias("alias", "/service/marathon").measured(),
            Component.of("page", "/")
                    .passes(Route.passed("HEAD", "/", Need.OPEN, ""))
                    .measured()));

    private static HttpRequest request(String method, String path) {
        return HttpRequest.of(method, path, Headers.NONE, new byte[0]);
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /jobs, VIEW",
        "GET, /jobs/a/b, VIEW",
        "HEAD, /jobs/a, VIEW",
        "DELETE, /jobs/all, OPERATE",
        "DELETE, /jobs/a/, CHANGE",
        "GET, /jobs/all, ADMINISTER",
        "POST, /jobs/a/pause, OPERATE",
        "GET, /jobs/a/pause, VIEW",
        "GET, /jobsx, ADMINISTER",
        "DELETE, /service/marathon/jobs/a, CHANGE",
        "TRACE, /jobs/a, ADMINISTER",
        "PUT, /runs//1/out, LOGIN",
        "GET, /runs/1, ADMINISTER",
        "HEAD, /, OPEN",
        "GET, /, ADMINISTER",
        "GET, /new/thing, ADMINISTER"
    })
    void usesTheMostSpecificRoute(String method, String path, Need need) {
        assertThat(TABLE.need(request(method, path))).isEqualTo(need);
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /jobs/a, READ",
        "GET, /service/marathon/jobs/a, READ",
        "POST, /jobs/a, ASK",
        "PUT, /runs/1/log, HERE",
        "GET, /new/thing, ASK"
    })
    void followersForwardToTheLeaderByDefault(String method, String path, Follower follower) {
        assertThat(TABLE.follower(request(method, path))).isEqualTo(follower);
    }

    @Test
    void measuresComponentsByTheirPrefixesByDefault() {
        assertThat(TABLE.metricNames()).containsExactly("/jobs", "/runs");
    }

    @Test
    void theHandlerGetsTheIdThatThePermissionWasCheckedFor() {
        HttpRequest request = request("DELETE", "/jobs/a/pause");

        assertThat(TABLE.match(request).targets()).containsExactly("/a/pause");
        assertThat(((HttpResponse.Full) ROUTES.router("api")
                                .handle(request)
                                .toCompletableFuture()
                                .join())
                        .text())
                .isEqualTo("api{id=a/pause}");
    }

    @Test
    void onlyComponentsThatDeclareTheirHandlersHaveMissingRoutes() {
        assertThat(TABLE.missing(request("PUT", "/jobs/a")).map(HttpResponse::status))
                .contains(405);
        assertThat(TABLE.missing(request("GET", "/runs/1")).map(HttpResponse::status))
                .contains(404);
        assertThat(TABLE.missing(request("DELETE", "/jobs/all"))).isEmpty();
        assertThat(TABLE.missing(request("PUT", "/"))).isEmpty();
    }

    @Test
    void aRouteWithoutAPermissionDoesNotStart() {
        Router router = new Router().on("GET", "/{id}/log", (request, path) -> null);
        JOBS.requirePermissions("/runs", router);
        router.on("GET", "/{id}/env", (request, path) -> null);

        assertThatThrownBy(() -> JOBS.requirePermissions("/runs", router))
                .hasMessageContaining("GET /{id}/env has no permission");
        assertThatThrownBy(() -> Route.of("a", "PUT", "/a", Need.CHANGE, "").by(ECHO))
                .hasMessageContaining("needs a target");
        assertThatThrownBy(() -> new PathTable(List.of(JOBS.serves(ROUTES))))
                .hasMessageContaining("already registered");
    }

    @Test
    void aBodyIsParsedOnceUntilItsHandlerHasTakenIt() {
        HttpRequest request = ParsedBody.shared(HttpRequest.json("PUT", "/", "{}"));
        String first = ParsedBody.peek(request, String.class, bytes -> "first");

        assertThat(ParsedBody.take(ParsedBody.shared(request.withPath("/a")), String.class, bytes -> "second"))
                .isEqualTo(first);
        assertThat(ParsedBody.take(request, String.class, bytes -> "third")).isEqualTo("third");
    }
}
