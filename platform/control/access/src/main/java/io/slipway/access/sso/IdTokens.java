package io.slipway.access.sso;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.slipway.access.users.AuthError;
import io.slipway.access.users.Trust;
import io.slipway.json.Json;
import io.slipway.runtime.time.Clock;
import java.net.URI;
import java.security.Key;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Verifies the ID tokens of trusted issuers. Thread-safe; methods block, and throw {@link AuthError}. */
public final class IdTokens {

    /** For so long a withdrawn key still counts. */
    private static final Duration KEPT = Duration.ofMinutes(5);

    /** Anybody can send a token with an unknown key, and must not make the masters ask the issuer each time. */
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private static final Duration SKEW = Duration.ofSeconds(60);
    private static final int TEXT_MAX = 32 * 1024;

    private final Clock clock;
    private final Map<List<String>, Fetched> fetched = new ConcurrentHashMap<>();

    private record Fetched(JWKSet keys, String failure, Instant at) {}

    public IdTokens(Clock clock) {
        this.clock = clock;
    }

    /** The issuer that a token names, without any check. Does not block. */
    public static String issuerOf(String text) {
        return claims(parsed(text)).getOrDefault("iss", List.of("")).get(0);
    }

    /**
     * The claims of a valid token of a trust's issuer, each with its values as text.
     *
     * @param ownKeys the cluster's, as a JWK set
     */
    public Map<String, List<String>> verify(String text, Trust trust, Supplier<String> ownKeys) {
        SignedJWT token = parsed(text);
        try {
            JWKSet keys = trust.issuer().equals(Trust.CLUSTER)
                    ? JWKSet.parse(ownKeys.get())
                    : keys(trust, String.valueOf(token.getHeader().getKeyID()));
            Set<JWSAlgorithm> algorithms = new HashSet<>(JWSAlgorithm.Family.RSA);
            algorithms.addAll(JWSAlgorithm.Family.EC);
            boolean signed = false;
            for (Key key : new JWSVerificationKeySelector<>(algorithms, new ImmutableJWKSet<>(keys))
                    .selectJWSKeys(token.getHeader(), null)) {
                signed |= token.verify(new DefaultJWSVerifierFactory().createJWSVerifier(token.getHeader(), key));
            }
            if (!signed) {
                throw refused("no key of its issuer has signed it");
            }
            checkTime(token.getJWTClaimsSet());
            return claims(token);
        } catch (ParseException | JOSEException e) {
            throw refused(String.valueOf(e.getMessage()));
        }
    }

    private void checkTime(JWTClaimsSet set) {
        Instant now = clock.now();
        if (set.getExpirationTime() == null
                || !set.getExpirationTime().toInstant().plus(SKEW).isAfter(now)
                || (set.getNotBeforeTime() != null
                        && set.getNotBeforeTime().toInstant().minus(SKEW).isAfter(now))) {
            throw refused("it has expired, or is not valid yet; it is " + now + " here");
        }
    }

    private JWKSet keys(Trust trust, String id) {
        Fetched known = fetched.compute(
                List.of(trust.issuer(), trust.authority()),
                (any, old) -> old != null
                                && old.at()
                                        .plus(old.keys().getKeyByKeyId(id) == null ? PAUSE : KEPT)
                                        .isAfter(clock.now())
                        ? old
                        : fetch(trust));
        if (!known.failure().isEmpty()) {
            throw ProviderConnection.failure(known.failure());
        }
        return known.keys();
    }

    private Fetched fetch(Trust trust) {
        try {
            ProviderConnection connection = new ProviderConnection(trust.authority(), clock);
            String page = trust.issuer().replaceFirst("/$", "") + "/.well-known/openid-configuration";
            JsonNode described = Json.parse(connection.get(safe(page)));
            if (!described.path("issuer").asText().equals(trust.issuer())) {
                throw ProviderConnection.failure("it calls itself " + described.path("issuer"));
            }
            JWKSet keys =
                    JWKSet.parse(connection.get(safe(described.path("jwks_uri").asText())));
            return new Fetched(keys.toPublicJWKSet(), "", clock.now());
        } catch (AuthError | ParseException | IllegalArgumentException e) {
            String why = String.valueOf(e.getMessage()).replace("with 'slipway auth sso set --ca FILE'", "in 'ca'");
            return new Fetched(new JWKSet(), "cannot read the keys of " + trust.issuer() + ": " + why, clock.now());
        }
    }

    private static URI safe(String address) {
        URI parsed = URI.create(address);
        if (!ProviderConnection.isSafe(parsed)) {
            throw ProviderConnection.failure("'" + address + "': expected https, or http on loopback");
        }
        return parsed;
    }

    private static SignedJWT parsed(String text) {
        try {
            return SignedJWT.parse(text.length() > TEXT_MAX ? "" : text.strip());
        } catch (ParseException e) {
            throw refused("it is no signed JWT");
        }
    }

    private static Map<String, List<String>> claims(SignedJWT token) {
        Map<String, List<String>> all = new HashMap<>();
        Objects.requireNonNullElse(token.getPayload().toJSONObject(), Map.<String, Object>of())
                .forEach((name, value) -> {
                    List<?> values = value instanceof List<?> list
                            ? list
                            : Stream.ofNullable(value).toList();
                    if (!values.isEmpty()) {
                        all.put(name, values.stream().map(String::valueOf).toList());
                    }
                });
        return all;
    }

    private static AuthError refused(String why) {
        // The JDK's HTTP client drops the body of a 401 in answer to a POST, and with it the reason.
        return new AuthError(403, AuthError.Code.ERR_INVALID_CREDENTIALS, "the ID token is not valid: " + why);
    }
}
