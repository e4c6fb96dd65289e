package io.slipway.access.sso;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jwt.JWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenErrorResponse;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.claims.UserInfo;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import io.slipway.access.users.AuthError;
import io.slipway.access.users.Provider;
import io.slipway.runtime.time.Clock;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The authorization code flow with one provider. Its keys are fetched for each ID token, so new and withdrawn ones
 * count at once. Thread-safe; methods block, and throw {@link AuthError}.
 *
 * @see <a href="https://openid.net/specs/openid-connect-core-1_0.html">OpenID Connect Core 1.0</a>
 */
final class OidcClient {

    private static final String OFFLINE = "offline_access";
    private static final List<String> USUAL_SCOPES = List.of("openid", "profile", "email", "groups", OFFLINE);
    private static final Set<String> WRONG_CLIENT = Set.of("invalid_client", "unauthorized_client");

    private final Provider provider;
    private final ProviderConnection connection;
    private final OIDCProviderMetadata metadata;

    /** Reads the provider's metadata. */
    OidcClient(Provider provider, Clock clock) {
        this.provider = provider;
        this.connection = new ProviderConnection(provider.authority(), clock);
        URI address = safe(
                "issuer", URI.create(provider.issuer().replaceFirst("/$", "") + "/.well-known/openid-configuration"));
        String described = connection.get(address);
        if (described.contains("/{tenantid}")) {
            throw ProviderConnection.failure(
                    "the issuer " + provider.issuer() + " stands for all tenants; put the id of your tenant into it");
        }
        try {
            this.metadata = OIDCProviderMetadata.parse(described);
        } catch (ParseException e) {
            throw ProviderConnection.failure(
                    address + " does not describe an OpenID Connect provider: " + e.getMessage());
        }

        if (!metadata.getIssuer().getValue().equals(provider.issuer())) {
            throw ProviderConnection.failure("the provider calls itself '" + metadata.getIssuer() + "', not '"
                    + provider.issuer() + "'; the issuer must be exactly that");
        }
        safe("authorization_endpoint", metadata.getAuthorizationEndpointURI());
        safe("token_endpoint", metadata.getTokenEndpointURI());
        safe("jwks_uri", metadata.getJWKSetURI());
    }

    private static URI safe(String name, @Nullable URI address) {
        if (address == null || !ProviderConnection.isSafe(address)) {
            throw ProviderConnection.failure(
                    "the provider's " + name + " leads to " + address + "; expected https, or http on loopback");
        }
        return address;
    }

    /** The scopes for name, groups and refresh tokens, as far as the provider has them. */
    private List<String> usualScopes() {
        Scope known = Objects.requireNonNullElse(metadata.getScopes(), new Scope("profile", "email"));
        return USUAL_SCOPES.stream()
                .filter(scope -> scope.equals("openid") || known.contains(scope))
                .toList();
    }

    /**
     * The scopes to store. Keycloak lists those of all its clients, and refuses a login that has one of another client.
     * So the usual ones are narrowed to what this client may ask for, and those of the admin are checked.
     */
    List<String> allowedScopes(LoginAttempt madeUp) {
        List<String> given = provider.claims().scopes();
        List<String> wanted = given.isEmpty() ? usualScopes() : given;
        if (!refuses(madeUp, wanted)) {
            return wanted;
        }
        List<String> refused = wanted.stream()
                .filter(scope -> !scope.equals("openid") && refuses(madeUp, List.of(scope)))
                .toList();
        if (!given.isEmpty() && !refused.isEmpty()) {
            throw ProviderConnection.failure(
                    "the client '" + provider.clientId() + "' may not ask for " + String.join(", ", refused)
                            + " (invalid_scope); allow that at the provider, or name the other scopes with --scope");
        }
        return wanted.stream().filter(scope -> !refused.contains(scope)).toList();
    }

    private boolean refuses(LoginAttempt madeUp, List<String> scopes) {
        return connection
                .location(start(madeUp, scopes, Map.of("prompt", "none")))
                .filter(back -> back.contains("error=invalid_scope"))
                .isPresent();
    }

    /** Checks the keys, and the client's id and secret: providers refuse a wrong client before a wrong code. */
    void check(LoginAttempt madeUp) {
        if (keys().isEmpty()) {
            throw ProviderConnection.failure("the provider has no public key at " + metadata.getJWKSetURI()
                    + "; let it sign ID tokens with RS256 or ES256");
        }
        TokenResponse response = request(grant(madeUp, madeUp.state()));
        // Some providers answer a wrong code with 500.
        if (response instanceof TokenErrorResponse failed
                && failed.getErrorObject().getHTTPStatusCode() > 501) {
            throw ProviderConnection.failure(metadata.getTokenEndpointURI() + " answers with " + describe(response));
        }
    }

    /** Where the browser logs in. */
    URI start(LoginAttempt attempt) {
        return start(attempt, provider.claims().scopes(), provider.claims().parameters());
    }

    private URI start(LoginAttempt attempt, List<String> scopes, Map<String, String> parameters) {
        Scope scope = Scope.parse(scopes);
        scope.add("openid");
        AuthenticationRequest.Builder request = new AuthenticationRequest.Builder(
                        ResponseType.CODE, scope, new ClientID(provider.clientId()), URI.create(attempt.redirect()))
                .endpointURI(metadata.getAuthorizationEndpointURI())
                .state(new State(attempt.state()))
                .nonce(new Nonce(attempt.nonce(provider)))
                .codeChallenge(new CodeVerifier(attempt.verifier(provider)), CodeChallengeMethod.S256);
        parameters.forEach(request::customParameter);
        return request.build().toURI();
    }

    /**
     * Tokens that the provider has issued.
     *
     * @param refreshToken empty if there is none
     * @param person checks the others, and reads whom they describe
     */
    record Granted(String refreshToken, Supplier<Person> person) {}

    Granted redeem(LoginAttempt attempt, String code) {
        TokenResponse response = request(grant(attempt, code));
        if (!(response instanceof OIDCTokenResponse success)) {
            throw refused("the provider refuses the code of this login (" + describe(response) + ")"
                    + explanation(
                            response.toErrorResponse().getErrorObject(),
                            List.of(code, attempt.verifier(provider), provider.clientSecret())));
        }
        if (success.getOIDCTokens().getIDToken() == null) {
            throw refused("the provider has sent no ID token");
        }
        return granted(success.getOIDCTokens(), "", new Nonce(attempt.nonce(provider)));
    }

    /** The provider's own words, unless they repeat a secret of the request. */
    private String explanation(ErrorObject error, List<String> secrets) {
        String words = Objects.requireNonNullElse(error.getDescription(), "");
        boolean repeats = secrets.stream()
                        .filter(secret -> !secret.isEmpty())
                        .anyMatch(secret -> words.contains(secret)
                                || words.contains(URLEncoder.encode(secret, StandardCharsets.UTF_8)))
                || words.contains("Basic ");
        boolean offline = "not_allowed".equals(error.getCode())
                && provider.claims().scopes().contains(OFFLINE);
        return (words.isEmpty() || repeats ? "" : ": " + words)
                + (!offline
                        ? ""
                        : ". An admin can give you the provider's role " + OFFLINE + ", or run 'slipway auth sso set"
                                + provider.claims().scopes().stream()
                                        .filter(scope -> !scope.equals(OFFLINE))
                                        .map(scope -> " --scope " + scope)
                                        .collect(Collectors.joining())
                                + "'");
    }

    /** Empty if the provider has ended the login. */
    Optional<Granted> refresh(String token) {
        TokenResponse response = request(new RefreshTokenGrant(new RefreshToken(token)));
        if (response instanceof OIDCTokenResponse success) {
            return Optional.of(granted(success.getOIDCTokens(), token, null));
        }
        ErrorObject error = response.toErrorResponse().getErrorObject();
        if (error.getHTTPStatusCode() == 400 || "invalid_grant".equals(error.getCode())) {
            return Optional.empty();
        }
        throw ProviderConnection.failure("the provider answers a refresh token with " + describe(response));
    }

    private AuthorizationGrant grant(LoginAttempt attempt, String code) {
        return new AuthorizationCodeGrant(
                new AuthorizationCode(code),
                URI.create(attempt.redirect()),
                new CodeVerifier(attempt.verifier(provider)));
    }

    private TokenResponse request(AuthorizationGrant grant) {
        URI endpoint = metadata.getTokenEndpointURI();
        TokenRequest.Builder request = provider.clientSecret().isEmpty()
                ? new TokenRequest.Builder(endpoint, new ClientID(provider.clientId()), grant)
                : new TokenRequest.Builder(endpoint, credentials(), grant);
        TokenResponse response;
        try {
            response = OIDCTokenResponseParser.parse(
                    connection.send(request.build().toHTTPRequest()));
        } catch (ParseException e) {
            throw ProviderConnection.failure("the response of " + endpoint + " has no readable tokens");
        }
        if (response instanceof TokenErrorResponse failed
                && (failed.getErrorObject().getHTTPStatusCode() == 401
                        || WRONG_CLIENT.contains(
                                String.valueOf(failed.getErrorObject().getCode())))) {
            throw new ClientRefused("the provider refuses the client '" + provider.clientId() + "' ("
                    + describe(response) + "); check its id, its secret and its redirect addresses");
        }
        return response;
    }

    private ClientAuthentication credentials() {
        List<ClientAuthenticationMethod> methods = metadata.getTokenEndpointAuthMethods();
        ClientID id = new ClientID(provider.clientId());
        Secret secret = new Secret(provider.clientSecret());
        return methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
                ? new ClientSecretBasic(id, secret)
                : new ClientSecretPost(id, secret);
    }

    /** Without the description, in which providers may repeat what was sent. */
    private static String describe(TokenResponse response) {
        ErrorObject error = response.toErrorResponse().getErrorObject();
        return Objects.requireNonNullElse(error.getCode(), "status " + error.getHTTPStatusCode());
    }

    private Granted granted(OIDCTokens tokens, String refreshedWith, @Nullable Nonce nonce) {
        RefreshToken next = tokens.getRefreshToken();
        return new Granted(next == null ? refreshedWith : next.getValue(), () -> person(tokens, nonce));
    }

    /** Providers put claims into the ID token, into the user info, or into both. */
    private Person person(OIDCTokens tokens, @Nullable Nonce nonce) {
        Map<String, Object> claims =
                new HashMap<>(tokens.getIDToken() == null ? Map.of() : validated(tokens.getIDToken(), nonce));
        Provider.ClaimNames names = provider.claims();
        boolean complete = Stream.concat(Stream.of(names.name()), Person.groupClaims(names))
                .allMatch(name ->
                        claims.containsKey(name) || !Person.values(claims, name).isEmpty());
        if (claims.isEmpty() || (!complete && metadata.getUserInfoEndpointURI() != null)) {
            Map<String, Object> info = userInfo(tokens);
            info.forEach(claims::putIfAbsent);
            if (!Objects.equals(info.get("sub"), claims.get("sub"))) {
                throw refused("the provider's user info is about another user than its ID token");
            }
        }
        return Person.of(claims, names);
    }

    private Map<String, Object> validated(JWT token, @Nullable Nonce nonce) {
        Set<JWSAlgorithm> algorithms = new HashSet<>(JWSAlgorithm.Family.RSA);
        algorithms.addAll(JWSAlgorithm.Family.EC);
        try {
            return new IDTokenValidator(
                            metadata.getIssuer(),
                            new ClientID(provider.clientId()),
                            new JWSVerificationKeySelector<>(algorithms, new ImmutableJWKSet<>(keys())),
                            null)
                    .validate(token, nonce)
                    .toJSONObject();
        } catch (BadJOSEException | JOSEException e) {
            throw refused("the provider's ID token is not valid: " + e.getMessage());
        }
    }

    private JWKSet keys() {
        try {
            return JWKSet.parse(connection.get(metadata.getJWKSetURI())).toPublicJWKSet();
        } catch (java.text.ParseException e) {
            throw ProviderConnection.failure(
                    "the keys at " + metadata.getJWKSetURI() + " cannot be read: " + e.getMessage());
        }
    }

    private Map<String, Object> userInfo(OIDCTokens tokens) {
        URI endpoint = safe("userinfo_endpoint", metadata.getUserInfoEndpointURI());
        HTTPResponse response = connection.send(new UserInfoRequest(endpoint, tokens.getAccessToken()).toHTTPRequest());
        try {
            response.ensureStatusCode(HTTPResponse.SC_OK);
            return UserInfo.parse(response.getBody()).toJSONObject();
        } catch (ParseException e) {
            throw ProviderConnection.failure("the user info at " + endpoint + " cannot be read: " + e.getMessage());
        }
    }

    private static AuthError refused(String why) {
        return new AuthError(401, AuthError.Code.ERR_INVALID_CREDENTIALS, why);
    }

    /** The provider does not accept the id or the secret of the client. */
    static final class ClientRefused extends AuthError {
        private static final long serialVersionUID = 1;

        ClientRefused(String message) {
            super(502, Code.ERR_PROVIDER, message);
        }
    }
}
