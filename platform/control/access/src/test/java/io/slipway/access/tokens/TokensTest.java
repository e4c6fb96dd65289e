package io.slipway.access.tokens;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.access.TestKeys;
import io.slipway.access.users.AuthError;
import io.slipway.access.users.SigningKey;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TokensTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final SigningKey KEY = TestKeys.signing("k1", NOW);
    private static final Claims LOGIN = new Claims("ann", "id", NOW, NOW.plusSeconds(60), "stamp");

    private final Tokens tokens = new Tokens();

    private Optional<Claims> verified(String text, Instant now) {
        return tokens.verify(text, id -> Optional.of(KEY).filter(key -> key.id().equals(id)), now);
    }

    private static String pem(String base64) {
        return "-----BEGIN PUBLIC KEY-----\n" + base64 + "\n-----END PUBLIC KEY-----\n";
    }

    @ParameterizedTest
    @ValueSource(strings = {"stamp", ""})
    void aTokenSaysWhatWasSigned(String stamp) {
        Claims claims = new Claims("ann", "id", NOW, NOW.plusSeconds(60), stamp);

        assertThat(verified(tokens.sign(claims, KEY), NOW)).contains(claims);
        assertThat(claims.isApiToken()).isEqualTo(stamp.isEmpty());
    }

    @Test
    void aTokenCountsUntilItExpires() {
        String text = tokens.sign(LOGIN, KEY);

        assertThat(verified(text, LOGIN.expires().minusMillis(1))).isPresent();
        assertThat(verified(text, LOGIN.expires())).isEmpty();
    }

    @Test
    void aChangedTokenAndOneOfAnUnknownKeyDoNotCount() {
        String[] parts = tokens.sign(LOGIN, KEY).split("\\.");
        String other = tokens.sign(new Claims("bob", "id", NOW, LOGIN.expires(), "stamp"), KEY)
                .split("\\.")[1];
        SigningKey unknown = new SigningKey("k2", NOW, KEY.publicKey(), KEY.privateKey());

        assertThat(verified(parts[0] + "." + other + "." + parts[2], NOW)).isEmpty();
        assertThat(verified(tokens.sign(LOGIN, unknown), NOW)).isEmpty();
        assertThat(verified("no token", NOW)).isEmpty();
        assertThat(verified("", NOW)).isEmpty();
    }

    @Test
    void aServiceAccountsTokenIsSignedWithItsKeyAndNamesIt() {
        String text = tokens.sign(LOGIN, KEY);

        assertThat(Tokens.isOf("ann", pem(KEY.publicKey()), text)).isTrue();
        assertThat(Tokens.isOf("bob", pem(KEY.publicKey()), text)).isFalse();
        assertThat(Tokens.isOf("ann", pem("AAAA"), text)).isFalse();
        assertThat(Tokens.isOf("ann", pem(KEY.publicKey()), "no token")).isFalse();
        assertThat(Tokens.claimedUid(text)).isEqualTo("ann");
        assertThat(Tokens.claimedUid("no token")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true", "4200, true", "4201, false"})
    void aServiceAccountsTokenEndsWithinSeventyMinutes(int seconds, boolean accepted) {
        String text = tokens.sign(new Claims("ci", "id", NOW, NOW.plusSeconds(seconds), ""), KEY);

        assertThat(Tokens.untimely(text, NOW).isEmpty()).isEqualTo(accepted);
    }

    @Test
    void aTokenNamesItsKeyUntilItExpires() {
        String text = tokens.sign(LOGIN, KEY);

        assertThat(Tokens.claimedKey(text, NOW)).contains("k1");
        assertThat(Tokens.claimedKey(text, NOW.plus(Duration.ofSeconds(60)))).isEmpty();
        assertThat(Tokens.claimedKey("no token", NOW)).isEmpty();
    }

    @Test
    void onlyThePublicHalfOfAKeyIsPublished() {
        JsonNode published = tokens.jwks(List.of(KEY)).get("keys");

        assertThat(published).hasSize(1);
        assertThat(published.get(0).fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder("kty", "kid", "use", "alg", "n", "e");
    }

    @Test
    void aPublicKeyIsRsaOf2048BitsAndMayLackItsFrame() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        String small = Base64.getEncoder()
                .encodeToString(generator.generateKeyPair().getPublic().getEncoded());

        assertThat(Tokens.publicKey(KEY.publicKey())).isEqualTo(Tokens.publicKey(pem(KEY.publicKey())));
        assertThatThrownBy(() -> Tokens.publicKey(pem(small)))
                .isInstanceOf(AuthError.class)
                .hasMessageContaining("1024");
        assertThatThrownBy(() -> Tokens.publicKey("no key")).isInstanceOf(AuthError.class);
    }
}
