package io.slipway.routing;

import static io.slipway.routing.TestFeed.ready;
import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.endpoints.Counts;
import io.slipway.http.DoorProof;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Query;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.runtime.web.ServiceLogin;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ServiceProxyTest {
    private final TestFeed feed = new TestFeed().put(app(), ready("h"));
    private final List<String> checked = new ArrayList<>();
    private ServiceAccess.Decision decision = new ServiceAccess.Decision.Allowed(Headers.of("Accept", "*/*"));
    private CompletableFuture<Boolean> caughtUp = CompletableFuture.completedFuture(true);
    private final ServiceProxy services =
            new ServiceProxy(feed.publisher, new TestAccess(), () -> caughtUp, new SimulatedTime(), false);

    /** Decides as the test says. */
    private final class TestAccess implements ServiceAccess {
        @Override
        public Optional<String> secret(String path) {
            return Optional.of("value of " + path);
        }

        @Override
        public Decision check(HttpRequest request, PathId app, boolean ownLogin) {
            checked.add(app + (ownLogin ? " own login" : ""));
            return decision;
        }

        @Override
        public boolean setsSessionCookie(String name, String value) {
            return value.startsWith("session=");
        }
    }

    private static AppDefinition app(String... labels) {
        return AppDefinition.of(PathId.absolute("/team/web"))
                .labels(TestFeed.labels("web", labels))
                .build();
    }

    private HttpResponse ask(String method, String path) {
        HttpRequest request = HttpRequest.of(method, path, Headers.of("Cookie", "a=b"), new byte[0]);
        return services.handle(request).toCompletableFuture().join();
    }

    private HttpResponse.Relay relay(String path) {
        HttpResponse response = ask("GET", path);
        assertThat(response).isInstanceOf(HttpResponse.Relay.class);
        return (HttpResponse.Relay) response;
    }

    private URI backend() {
        return relay("/service/web/").servers().next().orElseThrow().server();
    }

    @Test
    void aRequestGoesToTheServiceWithTheFieldsThatItMayHave() {
        HttpResponse.Relay relay = relay("/service/web/a");

        assertThat(relay.servers().next().orElseThrow().server()).hasToString("http://h:2000");
        assertThat(relay.dropped()).isEqualTo(2);
        assertThat(relay.request().all("Accept")).containsExactly("*/*");
        assertThat(relay.request().all("Cookie")).isEmpty();
        assertThat(checked).containsExactly("/team/web");
    }

    @Test
    void aServiceAlsoHasItsNameWithTheSuffixOfItsLabel() {
        assertThat(ask("GET", "/service/web-sink/a").status()).isEqualTo(404);
        feed.put(app(ServiceLabels.SUFFIX, "-sink"), ready("h"));
        checked.clear();

        assertThat(relay("/service/web-sink/a").dropped()).isEqualTo(2);

        assertThat(checked).containsExactly("/team/web");
        assertThat(ask("GET", "/service/web-other/a").status()).isEqualTo(404);
    }

    @Test
    void aServiceCannotSetTheSessionCookie() {
        HttpResponse.Relay relay = relay("/service/web/a");
        assertThat(relay.answer().pass("Set-Cookie", "session=x")).isEmpty();
        assertThat(relay.answer().pass("Set-Cookie", "own=x; Path=/")).contains("own=x; Path=/service/web/");
    }

    @Test
    void aServiceWithItsOwnLoginIsCheckedAsSuch() {
        feed.put(app(ServiceLabels.LOGIN, "own"), ready("h"));
        relay("/service/web/a");
        assertThat(checked).containsExactly("/team/web own login");
    }

    @Test
    void aDeniedRequestDoesNotShowWhetherTheServiceExists() {
        decision = new ServiceAccess.Decision.Denied(HttpResponse.message(403, "eve may not use /team/web"));
        for (String method : List.of("GET", "POST")) {
            HttpResponse.Full there = (HttpResponse.Full) ask(method, "/service/web/a");
            HttpResponse.Full none = (HttpResponse.Full) ask(method, "/service/not/a");
            assertThat(there.status()).isEqualTo(403);
            assertThat(there.text().replace("/service/web", "/service/not"))
                    .isEqualTo(none.text())
                    .doesNotContain("team");
        }
        decision = new ServiceAccess.Decision.Denied(HttpResponse.message(401, "log in"));
        assertThat(((HttpResponse.Full) ask("GET", "/service/web/a")).text()).contains("log in");
    }

    @Test
    void anUnknownServiceIsNotFound() {
        HttpResponse.Full response = (HttpResponse.Full) ask("GET", "/service/not/");
        assertThat(response.status()).isEqualTo(404);
        assertThat(response.text()).isEqualTo("404 Not Found: service not found.");
    }

    @Test
    void aMasterThatReadsItsLogRefusesNothingForGood() {
        caughtUp = CompletableFuture.completedFuture(false);
        assertThat(backend()).hasHost("h");
        HttpResponse unknown = ask("POST", "/service/not/write");
        assertThat(unknown.status()).isEqualTo(503);
        assertThat(unknown.headers().first("Retry-After")).contains("1");
        decision = new ServiceAccess.Decision.Denied(HttpResponse.message(401, "unknown token"));
        assertThat(ask("POST", "/service/web/write").status()).isEqualTo(503);
    }

    @Test
    void aRefusalWaitsForWhatIsBeingApplied() {
        caughtUp = new CompletableFuture<>();
        var answer = services.handle(HttpRequest.of("POST", "/service/late/write", Headers.NONE, new byte[0]));
        feed.put(app(ServiceLabels.NAME, "late"), ready("h"));
        caughtUp.complete(true);
        assertThat(answer.toCompletableFuture().join()).isInstanceOf(HttpResponse.Relay.class);
    }

    @Test
    void aChangeOfTheEndpointsCountsAtOnce() {
        assertThat(backend()).hasHost("h");
        feed.put(app(), ready("new"));
        assertThat(backend()).hasHost("new");
        feed.put(app());
        HttpResponse.Full none = (HttpResponse.Full) ask("GET", "/service/web/");
        assertThat(none.status()).isEqualTo(503);
        assertThat(none.text()).contains("no instance of the service 'web' is ready now");
        String id = app().id().toString();
        assertThat(services.source("p", "h")
                        .traffic()
                        .apply(Set.of(id))
                        .join()
                        .get(id)
                        .counts())
                .isEqualTo(new Counts(1, 1, 0));
    }

    private URI backendOf(String client, String forwardedFor) {
        Headers headers = forwardedFor.isEmpty() ? Headers.NONE : Headers.of("X-Forwarded-For", forwardedFor);
        HttpRequest request = new HttpRequest("GET", "/service/web/", Query.parse(""), headers, new byte[0], client);
        HttpResponse response = services.handle(request).toCompletableFuture().join();
        return ((HttpResponse.Relay) response).servers().next().orElseThrow().server();
    }

    @Test
    void aClientOfAStickyServiceIsKnownByItsFirstAddress() {
        feed.put(app(ServiceLabels.STICKY, "true"), ready("a"), ready("b"), ready("c"), ready("d"));
        Set<URI> all = new HashSet<>();
        for (int i = 0; i < 40; i++) {
            URI backend = backendOf("10.0.0." + i, "");
            all.add(backend);
            assertThat(backendOf("10.0.0." + i, "")).isEqualTo(backend);
            assertThat(backendOf("10.9.9.9", "10.0.0." + i + " , 10.9.9.8")).isEqualTo(backend);
            assertThat(backendOf("10.0.0." + i, ",10.9.9.8")).isEqualTo(backend);
        }
        assertThat(all).hasSize(4);
    }

    @Test
    void onlyRequestsThatReadAreRedirectedToThePage() {
        assertThat(ask("HEAD", "/service/web").status()).isEqualTo(301);
        assertThat(ask("POST", "/service/web")).isInstanceOf(HttpResponse.Relay.class);
    }

    @Test
    void aRefusedChangeMentionsTheRuleForBrowsers() {
        decision = new ServiceAccess.Decision.Denied(HttpResponse.message(403, "no"));

        assertThat(((HttpResponse.Full) ask("POST", "/service/web/")).text()).contains("browsers");
        assertThat(((HttpResponse.Full) ask("HEAD", "/service/web/")).text()).doesNotContain("browsers");
    }

    @Test
    void aPageIsBelowItsName() {
        assertThat(ask("GET", "/service/web?q=a%20b&q=c").headers().first("Location"))
                .contains("/service/web/?q=a%20b&q=c");
        assertThat(ask("GET", "/service/web").headers().first("Location")).contains("/service/web/");
        assertThat(ServiceProxy.serves("/service/web/a")).isTrue();
        assertThat(ServiceProxy.serves("/service/marathon/v2/apps")).isFalse();
        assertThat(ServiceProxy.serves("/service/marathons/a")).isTrue();
        assertThat(ServiceProxy.serves("/services")).isFalse();
    }

    @Test
    void doesNotVouchForAGuest() {
        decision = new ServiceAccess.Decision.Allowed(Headers.NONE, Headers.NONE, true);
        feed.put(
                app(ServiceLabels.PROOF, "own")
                        .with()
                        .secrets(Map.of("own", "team/key"))
                        .build(),
                ready("h"));

        assertThat(relay("/service/web/").request().all(DoorProof.FIELD)).isEmpty();
    }

    @Test
    void vouchesOnlyForUsersThatItHasChecked() {
        HttpHandler service = DoorProof.required(
                "value of team/key",
                request -> false,
                request -> CompletableFuture.completedStage(HttpResponse.empty(204)));
        decision = new ServiceAccess.Decision.Allowed(Headers.of(DoorProof.FIELD, "of the client"));
        List<Integer> answers = new ArrayList<>();
        for (AppDefinition app : List.of(
                app(ServiceLabels.PROOF, "own"),
                app(),
                app(ServiceLabels.PROOF, "other"),
                app(ServiceLabels.PROOF, "team/key"),
                app(ServiceLabels.PROOF, "own", ServiceLabels.LOGIN, "own"))) {
            feed.put(
                    app.with()
                            .secrets(Map.of("own", "team/key", "other", "team/other"))
                            .build(),
                    ready("h"));
            answers.add(service.handle(HttpRequest.get("/")
                            .withHeaders(relay("/service/web/").request()))
                    .toCompletableFuture()
                    .join()
                    .status());
        }
        assertThat(answers).containsExactly(204, 403, 403, 403, 403);
    }

    @Test
    void logsInAtTheServiceOnlyForUsersThatItHasChecked() {
        decision = new ServiceAccess.Decision.Allowed(Headers.of("authorization", "of the client"));
        List<String> sent = new ArrayList<>();
        for (AppDefinition app : List.of(
                app(ServiceLabels.PASSWORD, "own"),
                app(ServiceLabels.PASSWORD, "team/key"),
                app(ServiceLabels.PASSWORD, "own", ServiceLabels.LOGIN, "own"))) {
            feed.put(app.with().secrets(Map.of("own", "team/key")).build(), ready("h"));
            sent.addAll(relay("/service/web/").request().all("Authorization"));
        }
        assertThat(sent).containsExactly(ServiceLogin.header("value of team/key"), "of the client", "of the client");
    }
}
