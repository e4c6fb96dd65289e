package io.slipway.access.sso;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Query;
import io.slipway.http.jetty.HttpServer;
import io.slipway.http.jetty.HttpServerConfig;
import io.slipway.json.Json;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.web.WebClient;
import java.net.URI;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** An OpenID Connect provider on loopback that can be told to misbehave. Refresh tokens are valid once. */
final class MockProvider implements AutoCloseable {
    static final String SECRET = "secret-of-the-client";

    volatile ECKey published = newKey();
    volatile Function<JWTClaimsSet, String> signer = claims -> signed(claims, published);
    volatile UnaryOperator<JWTClaimsSet.Builder> claims = UnaryOperator.identity();
    volatile String secret = SECRET;
    volatile String subject = "1";
    volatile String name = "ann";
    volatile List<String> groups = List.of("ops");
    volatile String userInfo = "{\"sub\":\"1\"}";

    /** The paths that fail, as a regular expression. */
    volatile String failing = "";

    /** Fields that replace those of its metadata. */
    volatile String metadata = "{}";

    /** A scope that it lists, but that the client may not ask for. */
    volatile String foreignScope = "none";

    /** Its answer to every code; empty for the right one. */
    volatile String refusal = "";

    /** Whether only logins with {@code access_type=offline} get a refresh token, which then stays the same. */
    volatile boolean refreshesLikeGoogle;

    final Set<String> refreshTokens = ConcurrentHashMap.newKeySet();
    private final Map<String, Query> codes = new ConcurrentHashMap<>();
    private final HttpServer server = HttpServer.start(
            HttpServerConfig.loopback(0), request -> CompletableFuture.completedStage(answer(request)));

    static ECKey newKey() {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID("always the same").generate();
        } catch (JOSEException e) {
            throw new AssertionError(e);
        }
    }

    static String signed(JWTClaimsSet claims, ECKey key) {
        try {
            SignedJWT token = new SignedJWT(
                    new JWSHeader.Builder(JWSAlgorithm.ES256)
                            .keyID(key.getKeyID())
                            .build(),
                    claims);
            token.sign(new ECDSASigner(key));
            return token.serialize();
        } catch (JOSEException e) {
            throw new AssertionError(e);
        }
    }

    String issuer() {
        return "http://127.0.0.1:" + server.port();
    }

    /** The user logs in; returns the query with which the browser goes back. */
    String logIn(String location) {
        Query asked = Query.parse(URI.create(location).getRawQuery());
        String code = UUID.randomUUID().toString();
        codes.put(code, asked);
        return "?code=" + code + "&state=" + asked.first("state").orElseThrow();
    }

    private HttpResponse answer(HttpRequest request) {
        if (request.path().matches(failing)) {
            return HttpResponse.text(503, "down");
        }
        return switch (request.path()) {
            case "/keys" -> HttpResponse.json(200, new JWKSet(published).toString());
            case "/token" -> token(request);
            case "/info" -> HttpResponse.json(200, userInfo);
            case "/auth" ->
                new HttpResponse.Full(
                        302,
                        Headers.of(
                                "Location",
                                "/back?error="
                                        + (request.query()
                                                        .first("scope")
                                                        .orElseThrow()
                                                        .contains(foreignScope)
                                                ? "invalid_scope"
                                                : "login_required")),
                        new byte[0]);
            default -> described("""
                    {"issuer":"%1$s","authorization_endpoint":"%1$s/auth","token_endpoint":"%1$s/token",
                     "jwks_uri":"%1$s/keys","userinfo_endpoint":"%1$s/info","subject_types_supported":["public"],
                     "scopes_supported":["openid","groups","phone"]}""".formatted(issuer()));
        };
    }

    private HttpResponse described(String usual) {
        return HttpResponse.json(
                200,
                ((ObjectNode) Json.parse(usual))
                        .setAll((ObjectNode) Json.parse(metadata))
                        .toString());
    }

    private HttpResponse token(HttpRequest request) {
        if (!request.headers().all("Authorization").contains(WebClient.basic("slipway:" + secret))) {
            return HttpResponse.json(401, "{\"error\":\"invalid_client\"}");
        }
        if (!refusal.isEmpty()) {
            return HttpResponse.json(400, refusal);
        }
        Query form = Query.parse(request.text());
        Query asked = codes.remove(form.first("code").orElse(""));
        String challenge = Base64URL.encode(
                        Sha256.bytes(form.first("code_verifier").orElse("")))
                .toString();
        boolean valid = asked == null
                ? refreshTokens.remove(form.first("refresh_token").orElse(""))
                : asked.all("code_challenge").contains(challenge)
                        && asked.all("redirect_uri").equals(form.all("redirect_uri"));
        if (!valid) {
            return HttpResponse.json(400, "{\"error\":\"invalid_grant\"}");
        }
        JWTClaimsSet.Builder usual = new JWTClaimsSet.Builder()
                .issuer(issuer())
                .audience("slipway")
                .subject(subject)
                .issueTime(Date.from(Instant.now()))
                .expirationTime(Date.from(Instant.now().plusSeconds(600)))
                .claim("nonce", asked == null ? null : asked.first("nonce").orElseThrow())
                .claim("preferred_username", name)
                .claim("groups", groups);
        String refresh = form.first("refresh_token")
                .filter(old -> refreshesLikeGoogle)
                .orElse(UUID.randomUUID().toString());
        refreshTokens.add(refresh);
        ObjectNode tokens = Json.object();
        if (!refreshesLikeGoogle || (asked != null && asked.all("access_type").contains("offline"))) {
            tokens.put("refresh_token", refresh);
        }
        return HttpResponse.json(
                200,
                Json.bytes(tokens.put("token_type", "Bearer")
                        .put("access_token", "a")
                        .put("id_token", signer.apply(claims.apply(usual).build()))));
    }

    @Override
    public void close() {
        server.close();
    }
}
