package io.slipway.access.tokens;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.slipway.access.teams.TeamsView;
import io.slipway.access.users.AuthError;
import io.slipway.access.users.IdentityKeys;
import io.slipway.access.users.SigningKey;
import io.slipway.json.Json;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.TaskIdentity;
import io.slipway.runtime.pem.Pem;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.RSAPrivateKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Signs and verifies tokens: JWT with RS256 only (RFC 7518 section 3.3). Thread-safe. */
public final class Tokens {
    private static final int BITS = 2048;
    private static final int TEXT_MAX = 8 * 1024;
    private static final String UID = "uid";
    private static final String STAMP = "stamp";
    private static final String TRUST = "trust";
    private static final String PREVIEW = "preview";

    /**
     * The longest validity of a service account's own token. Clients of DC/OS use a minute to an hour, and their clocks
     * may be ahead.
     */
    private static final Duration SERVICE_TOKEN_MAX = Duration.ofMinutes(70);

    /** Decoded keys by id. Never cleaned up: there are few. */
    private final Map<String, RSAPublicKey> decodedKeys = new ConcurrentHashMap<>();

    /** Generates a key pair, which is slow. */
    public static SigningKey newKey(String id, Instant now) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(BITS);
            KeyPair pair = generator.generateKeyPair();
            Base64.Encoder base64 = Base64.getEncoder();
            return new SigningKey(
                    id,
                    now,
                    base64.encodeToString(pair.getPublic().getEncoded()),
                    base64.encodeToString(pair.getPrivate().getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has RSA", e);
        }
    }

    public String sign(Claims claims, SigningKey key) {
        JWTClaimsSet.Builder set = new JWTClaimsSet.Builder()
                .claim(UID, claims.uid())
                .jwtID(claims.id())
                .issueTime(Date.from(claims.issued()))
                .expirationTime(Date.from(claims.expires()));
        if (!claims.isApiToken()) {
            set.claim(STAMP, claims.stamp());
        }
        if (!claims.trust().isEmpty()) {
            set.claim(TRUST, claims.trust()).claim(PREVIEW, claims.preview());
        }
        return sign(set, key);
    }

    /**
     * The ID token of a task, with the path of its app, pod or job as the subject. A preview runs unreviewed code, so
     * what other systems grant to its team must not apply to it.
     */
    public String sign(TaskIdentity task, boolean inPreview, IdentityKeys identity, Instant now) {
        String team = TeamsView.topLevel(PathId.absolute(task.path()));
        return sign(
                new JWTClaimsSet.Builder()
                        .issuer(identity.issuer())
                        .subject(task.path())
                        .audience(task.audience())
                        .claim("team", inPreview ? team + ":previews" : team)
                        .claim(PREVIEW, String.valueOf(inPreview))
                        .issueTime(Date.from(now))
                        .expirationTime(Date.from(now.plusSeconds(task.seconds()))),
                identity.keys().get(0));
    }

    private static String sign(JWTClaimsSet.Builder set, SigningKey key) {
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.RS256)
                        .keyID(key.id())
                        .type(com.nimbusds.jose.JOSEObjectType.JWT)
                        .build(),
                set.build());
        try {
            token.sign(new RSASSASigner(privateKey(key)));
        } catch (JOSEException e) {
            throw new IllegalStateException("a token cannot be signed with key " + key.id(), e);
        }
        return token.serialize();
    }

    /**
     * The claims of a token; empty if it has expired or was not signed by a key of this cluster.
     *
     * @param keys finds a key by its id
     */
    public Optional<Claims> verify(String text, Function<String, Optional<SigningKey>> keys, Instant now) {
        if (text.length() > TEXT_MAX) {
            return Optional.empty();
        }
        try {
            SignedJWT token = SignedJWT.parse(text);
            String id = token.getHeader().getKeyID();
            if (id == null || !JWSAlgorithm.RS256.equals(token.getHeader().getAlgorithm())) {
                return Optional.empty();
            }
            Optional<SigningKey> key = keys.apply(id);
            if (key.isEmpty() || !token.verify(new RSASSAVerifier(publicKey(key.get())))) {
                return Optional.empty();
            }
            return claims(token.getJWTClaimsSet(), now);
        } catch (ParseException | JOSEException e) {
            return Optional.empty();
        }
    }

    private static Optional<Claims> claims(JWTClaimsSet set, Instant now) throws ParseException {
        String uid = set.getStringClaim(UID);
        String stamp = set.getStringClaim(STAMP);
        if (uid == null || set.getJWTID() == null || set.getIssueTime() == null || set.getExpirationTime() == null) {
            return Optional.empty();
        }
        Instant expires = set.getExpirationTime().toInstant();
        return expires.isAfter(now)
                ? Optional.of(new Claims(
                        uid,
                        set.getJWTID(),
                        set.getIssueTime().toInstant(),
                        expires,
                        stamp == null ? "" : stamp,
                        Objects.requireNonNullElse(set.getStringClaim(TRUST), ""),
                        Objects.requireNonNullElse(set.getStringClaim(PREVIEW), "")))
                : Optional.empty();
    }

    /** Whether a service account has signed the token for itself: with RS256, and with its own {@code uid}. */
    public static boolean isOf(String uid, String publicKeyPem, String text) {
        if (text.length() > TEXT_MAX) {
            return false;
        }
        try {
            SignedJWT token = SignedJWT.parse(text);
            return JWSAlgorithm.RS256.equals(token.getHeader().getAlgorithm())
                    && token.verify(new RSASSAVerifier(publicKey(publicKeyPem)))
                    && uid.equals(token.getJWTClaimsSet().getStringClaim(UID));
        } catch (ParseException | JOSEException | AuthError e) {
            return false;
        }
    }

    /** What is wrong with the expiry time of a service account's own token; empty if it is valid. */
    public static Optional<String> untimely(String text, Instant now) {
        Date expires;
        try {
            expires = SignedJWT.parse(text).getJWTClaimsSet().getExpirationTime();
        } catch (ParseException e) {
            expires = null;
        }
        if (expires == null) {
            return Optional.of("the login token has no 'exp': expected a time within the next hour");
        }
        Instant end = expires.toInstant();
        return end.isAfter(now) && !end.isAfter(now.plus(SERVICE_TOKEN_MAX))
                ? Optional.empty()
                : Optional.of("the login token ends at " + end + ", and it is " + now.truncatedTo(ChronoUnit.SECONDS)
                        + " here: expected a time within the next hour");
    }

    /** The id of the key in a token, without verification; empty if this is not a token or it has expired. */
    static Optional<String> claimedKey(String text, Instant now) {
        if (text.length() > TEXT_MAX) {
            return Optional.empty();
        }
        try {
            SignedJWT token = SignedJWT.parse(text);
            Date expires = token.getJWTClaimsSet().getExpirationTime();
            return expires == null || !expires.toInstant().isAfter(now)
                    ? Optional.empty()
                    : Optional.ofNullable(token.getHeader().getKeyID());
        } catch (ParseException e) {
            return Optional.empty();
        }
    }

    /** The user id in a token, without verification; empty if there is none. */
    public static String claimedUid(String text) {
        try {
            String uid = SignedJWT.parse(text).getJWTClaimsSet().getStringClaim(UID);
            return uid == null ? "" : uid;
        } catch (ParseException e) {
            return "";
        }
    }

    /** The public keys as a JWK set (RFC 7517 section 5). */
    public JsonNode jwks(List<SigningKey> keys) {
        return Json.object()
                .set(
                        "keys",
                        Json.array(
                                keys,
                                key -> Json.parse(new RSAKey.Builder(publicKey(key))
                                        .keyID(key.id())
                                        .keyUse(KeyUse.SIGNATURE)
                                        .algorithm(JWSAlgorithm.RS256)
                                        .build()
                                        .toJSONString())));
    }

    private RSAPublicKey publicKey(SigningKey key) {
        return decodedKeys.computeIfAbsent(
                key.id(), id -> decoded(Base64.getDecoder().decode(key.publicKey())));
    }

    private static RSAPrivateKey privateKey(SigningKey key) {
        try {
            return (RSAPrivateKey) KeyFactory.getInstance("RSA")
                    .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(key.privateKey())));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("key " + key.id() + " in the log cannot be used", e);
        }
    }

    /**
     * @throws AuthError if this is not an RSA key of at least 2048 bits in PEM format (SubjectPublicKeyInfo, RFC 7468)
     */
    public static RSAPublicKey publicKey(String pem) {
        try {
            List<byte[]> keys = Pem.blocks(pem, "PUBLIC KEY");
            RSAPublicKey key =
                    decoded(keys.isEmpty() ? Base64.getDecoder().decode(pem.replaceAll("\\s", "")) : keys.get(0));
            if (key.getModulus().bitLength() >= BITS) {
                return key;
            }
            throw AuthError.invalid("public_key: expected an RSA key of at least " + BITS + " bits, got one of "
                    + key.getModulus().bitLength());
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw AuthError.invalid("public_key: expected an RSA key in PEM form, -----BEGIN PUBLIC KEY-----, as"
                    + " 'openssl rsa -in key.pem -pubout' prints it");
        }
    }

    private static RSAPublicKey decoded(byte[] bytes) {
        try {
            return (RSAPublicKey) KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(bytes));
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("no RSA key", e);
        }
    }

    /**
     * The claims of any signed JWT that expires, also of another issuer, without verification. What it lacks is empty,
     * and its time of issue 1970.
     */
    public static Optional<Claims> claimed(String text) {
        if (!text.startsWith("eyJ") || text.length() > TEXT_MAX) {
            return Optional.empty();
        }
        try {
            JWTClaimsSet set = SignedJWT.parse(text.strip()).getJWTClaimsSet();
            String uid = Objects.requireNonNullElse(set.getStringClaim(UID), "");
            return Optional.ofNullable(set.getExpirationTime())
                    .map(end -> new Claims(
                            uid,
                            Objects.requireNonNullElse(set.getJWTID(), ""),
                            set.getIssueTime() == null
                                    ? Instant.EPOCH
                                    : set.getIssueTime().toInstant(),
                            end.toInstant(),
                            ""));
        } catch (ParseException | RuntimeException e) {
            return Optional.empty(); // a secret may be any text
        }
    }
}
