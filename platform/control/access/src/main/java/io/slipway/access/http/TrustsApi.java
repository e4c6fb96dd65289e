package io.slipway.access.http;

import io.slipway.access.audit.Audit;
import io.slipway.access.sso.TokenExchange;
import io.slipway.access.users.AuthError;
import io.slipway.access.users.Directory;
import io.slipway.access.users.Trust;
import io.slipway.client.Auth;
import io.slipway.client.Auth.Exchange;
import io.slipway.client.Auth.Exchanged;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.runtime.loop.Failures;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Trusts, and the exchange of ID tokens by them; see {@code docs/ci/deploy.md}. */
record TrustsApi(Callers callers, Directory directory, TokenExchange exchange, Audit audit) {

    private static final String PATH = "/acs/api/v1/trusts";
    private static final String ONE = PATH + "/{name}";

    static final Routes<TrustsApi> ROUTES = Routes.of(
            Route.of("listTrusts", "GET", PATH, Need.ADMINISTER, "Lists the issuers that accounts trust.")
                    .returns(200, Auth.Trusts.class)
                    .by((api, request, path) -> CompletableFuture.completedFuture(api.list())),
            Route.of("putTrust", "PUT", ONE, Need.ADMINISTER, "Creates or replaces a trust, and ends its tokens.")
                    .reads(Auth.Trust.class)
                    .returns(204)
                    .by((api, request, path) -> api.put(request, path.get("name"))),
            Route.of("deleteTrust", "DELETE", ONE, Need.ADMINISTER, "Removes a trust, and ends its tokens.")
                    .returns(204)
                    .by((api, request, path) ->
                            api.directory.distrust(path.get("name")).thenApply(done -> HttpResponse.empty(204))),
            Route.of("exchangeToken", "POST", "/acs/api/v1/auth/exchange", Need.OPEN, "Logs in with an ID token.")
                    .reads(Exchange.class)
                    .returns(200, Exchanged.class)
                    .by((api, request, path) -> api.exchange(request)));

    private HttpResponse list() {
        Map<String, Auth.Trust> all = new TreeMap<>();
        directory
                .accounts()
                .trusts()
                .forEach((name, one) -> all.put(
                        name,
                        new Auth.Trust(
                                one.account(),
                                one.issuer(),
                                one.claims(),
                                given(one.audience()),
                                given(one.authority()),
                                given(one.preview()),
                                Optional.of(one.life().toSeconds()))));
        return Bodies.json(200, new Auth.Trusts(all));
    }

    private static Optional<String> given(String text) {
        return Optional.of(text).filter(any -> !text.isEmpty());
    }

    private CompletableFuture<HttpResponse> put(HttpRequest request, String name) {
        Auth.Trust terms = Bodies.read(request, Auth.Trust.class);
        if (callers.of(request) instanceof Caller.Known known && known.api()) {
            throw new AuthError(
                    403,
                    AuthError.Code.ERR_FORBIDDEN,
                    "an API token cannot set a trust, because revoking it would not end that; log in first");
        }
        return directory
                .trust(new Trust(
                        name,
                        terms.account(),
                        terms.issuer(),
                        terms.audience().orElse("slipway"),
                        terms.ca().orElse(""),
                        terms.claims(),
                        terms.preview().orElse(""),
                        Duration.ofSeconds(terms.seconds().orElse(3600L)),
                        ""))
                .thenApply(done -> HttpResponse.empty(204));
    }

    private CompletableFuture<HttpResponse> exchange(HttpRequest request) {
        Exchange body = Bodies.read(request, Exchange.class);
        return exchange.exchange(body.token().orElse(""), body.trust(), body.preview())
                .whenComplete((issued, failure) -> {
                    if (issued != null) {
                        audit.login(
                                request, issued.claims().uid(), issued.claims().id(), 200);
                    } else if (Failures.cause(failure) instanceof AuthError error) {
                        audit.login(request, "trust " + body.trust().orElse("-"), "", error.status());
                    }
                })
                .thenApply(issued -> Bodies.json(
                        200,
                        new Exchanged(
                                issued.text(),
                                issued.claims().uid(),
                                issued.claims().trust(),
                                given(issued.claims().preview()),
                                issued.claims().expires())));
    }
}
