package io.slipway.pipeline.timeseries.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.pipeline.timeseries.ingest.kafka.TopicAddress;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.settings.SettingsException;
import io.slipway.runtime.web.WebClient;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginTest {
    @ParameterizedTest
    @CsvSource({
        "/health, none, 200",
        "/status, none, 401",
        "/api/v1/export, Token, 401",
        "/health/../api/v1/export, none, 401",
        "/api/v1/export, Bearer wrong, 401",
        "/api/v1/export, Basic p, 401",
        "/api/v1/export, basic c2xpcHdheTpw, 200",
        "/api/v2/write, Token p, 200",
        "/status, Bearer p, 200"
    })
    void onlyHealthChecksNeedNoPassword(String path, String authorization, int expected) throws Exception {
        var status = new ProgramStatus("test", InstantSource.system());
        status.running();
        try (WebServer server = WebServer.start(
                WebServer.Address.from(settings(Map.of("HTTP_PASSWORD", "p\n")), 0),
                status,
                Map::of,
                request -> Response.json(200, Map.of()))) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                    .header("Authorization", authorization)
                    .build();
            assertThat(WebClient.plain()
                            .build()
                            .send(request, HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(expected);
        }
    }

    @Test
    void aBlankSecretDoesNotOpenTheServer() {
        Settings settings = settings(Map.of("HTTP_PASSWORD", " "));
        WebServer.Address.from(settings, 0);
        assertThatThrownBy(settings::check).isInstanceOf(SettingsException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "p, '', '', SASL_PLAINTEXT",
        "p, pem, '', SASL_SSL",
        "'', pem, '', SSL",
        "p, pem, security.protocol=OWN, OWN",
        "'', '', '',"
    })
    void passedSecretsLogInAtKafkaUnlessTheUserHasSettings(
            String password, String authority, String own, String protocol) {
        TopicAddress address = TopicAddress.from(
                settings(Map.of("KAFKA_PASSWORD", password, "KAFKA_CA", authority, "KAFKA_CLIENT_PROPERTIES", own)),
                "");
        assertThat(address.client().get("security.protocol")).isEqualTo(protocol);
    }

    private static Settings settings(Map<String, String> environment) {
        return new Settings(new String[0], environment);
    }
}
