package io.slipway.access.http;

import io.slipway.access.tokens.Tokens;
import io.slipway.access.users.AuthError;
import io.slipway.access.users.Directory;
import io.slipway.access.users.IdentityKeys;
import io.slipway.client.Auth.Discovery;
import io.slipway.client.Auth.IssuerChange;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Publishes what others need to verify the tokens of tasks; see {@code docs/apps/secrets.md}. */
record IdentityApi(Directory directory, Tokens tokens) {

    private static final String PATH = IdentityKeys.PATH;
    private static final String DISCOVERY = PATH + "/.well-known/openid-configuration";

    static final Routes<IdentityApi> ROUTES = Routes.of(
            Route.of("describeIssuer", "GET", DISCOVERY, Need.OPEN, "Describes the issuer of the tokens of tasks.")
                    .follower(Follower.HERE)
                    .returns(200, Discovery.class)
                    .by((api, request, path) -> CompletableFuture.completedFuture(describe(api.keys()))),
            Route.of("getIssuerKeys", "GET", PATH + "/jwks", Need.OPEN, "Returns the public keys of those tokens.")
                    .follower(Follower.HERE)
                    .returns(200, "keys:[object]")
                    .by((api, request, path) -> CompletableFuture.completedFuture(
                            Bodies.json(200, api.tokens.jwks(api.keys().keys())))),
            Route.of("changeIssuer", "PATCH", PATH, Need.ADMINISTER, "Changes that issuer's URL, or its key.")
                    .reads(IssuerChange.class)
                    .returns(200, Discovery.class)
                    .by((api, request, path) -> api.change(Bodies.read(request, IssuerChange.class))));

    private IdentityKeys keys() {
        return directory
                .accounts()
                .identity()
                .orElseThrow(() -> new AuthError(
                        404,
                        AuthError.Code.ERR_NOT_FOUND,
                        "there is no key for the tokens of tasks yet; try again in a moment"));
    }

    private static HttpResponse describe(IdentityKeys keys) {
        return Bodies.json(
                200,
                new Discovery(
                        keys.issuer(),
                        keys.issuer() + "/jwks",
                        List.of("id_token"),
                        List.of("public"),
                        List.of("RS256")));
    }

    private CompletableFuture<HttpResponse> change(IssuerChange change) {
        change.issuer()
                .filter(url -> !url.matches("https?://[^?#@\\s]*[^?#@\\s/]"))
                .ifPresent(url -> {
                    throw AuthError.invalid(
                            "issuer '" + url + "': expected a URL such as https://cluster.example.com" + PATH);
                });
        return directory.identify(change.issuer(), change.rotate()).thenApply(IdentityApi::describe);
    }
}
