package io.slipway.universe.cassandra.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientPasswordTest {
    @ParameterizedTest
    @CsvSource({
        "' p ', |slipway|p, true",
        "p, any|slipway|p, true",
        "p, |slipway|pp, false",
        "p, |slipway|, false",
        "p, |cassandra|cassandra, false",
        "p, |cassandra|p, false",
        "p, p, false",
        "p, '', false",
        "' ', |slipway|, false"
    })
    void acceptsOnlyItsUserWithItsPassword(String secret, String message, boolean accepted) {
        ClientPassword password =
                ClientPassword.of(Map.of("CASSANDRA_PASSWORD", secret)).orElseThrow();
        assertThat(password.accepts(message.replace('|', '\0').getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(accepted);
    }

    @Test
    void onlyANodeWithASecretHasAnAuthenticator() {
        assertThat(ClientPassword.setting(Map.of())).isEmpty();
        assertThat(ClientPassword.setting(Map.of("CASSANDRA_PASSWORD", "")))
                .contains(SecretAuthenticator.class.getName());
    }
}
