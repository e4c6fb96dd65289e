package io.slipway.compose.template;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import java.time.Instant;
import java.util.Base64;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GeneratedSecretTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SERVICE_PASSWORD_DB | [A-Za-z0-9]{32}
            SERVICE_PASSWORD_64_DB | [A-Za-z0-9]{64}
            SERVICE_PASSWORD_MY_DB | [A-Za-z0-9]{32}
            SERVICE_PASSWORDWITHSYMBOLS_DB | (?=.*[-_.])[-_.A-Za-z0-9]{32}
            SERVICE_USER_DB | [a-z]{16}
            SERVICE_LOWERCASEUSER_DB | [a-z]{16}
            SERVICE_BASE64_128_KEY | [A-Za-z0-9]{128}
            SERVICE_REALBASE64_KEY | [A-Za-z0-9+/]{43}=
            SERVICE_HEX_64_KEY | [0-9a-f]{64}
            """)
    void theNameSaysTheForm(String name, String form) {
        GeneratedSecret secret = GeneratedSecret.of(name).orElseThrow();
        Random random = new Random(1);

        assertThat(secret.random(random)).matches(form).isNotEqualTo(secret.random(random));
    }

    @Test
    void otherVariablesAreNotGenerated() {
        assertThat(Stream.of("SERVICE_ROLE_KEY", "SERVICE_URL_WEB", "SERVICE_PASSWORD", "MY_SERVICE_USER_A"))
                .allMatch(name -> GeneratedSecret.of(name).isEmpty());
    }

    /** The signature is that of 'openssl dgst -sha256 -hmac key'. */
    @Test
    void supabaseGetsSignedTokens() {
        String[] parts = GeneratedSecret.of("SERVICE_SUPABASEANON_KEY")
                .orElseThrow()
                .token("key", Instant.EPOCH)
                .split("\\.", -1);

        assertThat(Json.parse(Base64.getUrlDecoder().decode(parts[1]))
                        .get("role")
                        .text())
                .contains("anon");
        assertThat(parts[2]).isEqualTo("RX0lzPvOVihkKISz-9k09-WXWo58yzmCuhfGb88xA1g");
    }
}
