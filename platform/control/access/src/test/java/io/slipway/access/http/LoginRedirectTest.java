package io.slipway.access.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.Query;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoginRedirectTest {
    private static String after(String referer, String to) {
        Headers headers = referer.isEmpty() ? Headers.NONE : Headers.of("Referer", referer);
        return LoginRedirect.after(
                HttpRequest.of("POST", "/login", headers, new byte[0]),
                Query.parse("to=" + URLEncoder.encode(to, StandardCharsets.UTF_8)));
    }

    @Test
    void thePageThatWasWantedComesBeforeWhatTheFormSays() {
        assertThat(after("https://slipway:7070/service/grafana/d/x?orgId=1&q=a|b", "/service/grafana/d/x"))
                .isEqualTo("/service/grafana/d/x?orgId=1&q=a|b");
        assertThat(after("https://slipway:7070/login", "/v2/apps")).isEqualTo("/v2/apps");
        assertThat(after("", "/a?b=c#d")).isEqualTo("/a?b=c#d");
        assertThat(after("https://slipway", "")).isEqualTo("/");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "//evil.example/",
                "/\\evil.example",
                "https://evil.example/",
                "javascript:alert(1)",
                "evil",
                "/\t/evil.example",
                "/a\r\nSet-Cookie: x=y",
                "/ä",
                "/login",
                "/login?to=/",
                "/acs/api/v1/auth/logout"
            })
    void nothingLeadsToAnotherSiteNorOutAgain(String wanted) {
        assertThat(LoginRedirect.checked(wanted)).isEqualTo("/");
        assertThat(after("https://slipway" + wanted, wanted)).isEqualTo("/");
    }

    @Test
    void whatARequestAskedForIsWrittenAsAnAddress() {
        assertThat(LoginRedirect.of(HttpRequest.get("/v2/apps?id=a%20b&x"))).isEqualTo("/v2/apps?id=a%20b&x=");
        assertThat(LoginRedirect.of(HttpRequest.get("/").withPath("/a b/ü"))).isEqualTo("/a%20b/%C3%BC");
    }
}
