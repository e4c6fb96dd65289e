package io.slipway.cli.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.Auth;
import io.slipway.client.json.Json;
import io.slipway.testing.Responses;
import java.util.List;
import org.junit.jupiter.api.Test;

class GoogleAdviceTest {
    @Test
    void namesWhatTheDefaultsLackOnlyForGoogle() {
        Json usual = Json.object()
                .with("issuer", "https://accounts.google.com")
                .with("groupsClaim", "groups")
                .with(
                        "addresses",
                        Json.texts(List.of("https://10.0.0.1:7070", "http://127.0.0.1:7070", "https://a.example")));
        assertThat(advice(usual)).hasSize(3).last().asString().contains("10.0.0.1");
        assertThat(advice(usual.with("groupsClaim", "hd")
                        .with("parameters", Json.object().with("access_type", "offline"))))
                .hasSize(1);
        assertThat(advice(usual.with("issuer", "https://id.example"))).isEmpty();
    }

    private static List<String> advice(Json sso) {
        return GoogleAdvice.of(
                Json.parse(Responses.complete(sso.toString(), Auth.Sso.class)).as(Auth.Sso.class));
    }
}
