package io.slipway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CrossOriginTest {
    private static final HttpHandler GUARDED = new SiteGuard(
            Set.of(),
            request -> CompletableFuture.completedStage(
                    HttpResponse.text(200, request.headers().first("Cookie").orElse("no cookie"))));

    private static HttpResponse.Full send(String allowed, String method, String path, String origin) {
        Headers headers = Headers.of(
                "Host", "localhost:7070", "Origin", origin, "Cookie", "login", "Access-Control-Request-Method", "PUT");
        return (HttpResponse.Full) CrossOrigin.of(List.of(allowed), true)
                .around(GUARDED, "/service/web"::equals)
                .handle(HttpRequest.of(method, path, headers, new byte[0]))
                .toCompletableFuture()
                .join();
    }

    @Test
    void anAllowedSiteIsAnsweredWithoutItsCookies() {
        HttpResponse.Full response =
                send("https://Tools.example.com:443/", "PUT", "/v2/apps", "https://tools.example.com");
        assertThat(response.text()).isEqualTo("no cookie");
        assertThat(response.headers().first("Access-Control-Allow-Origin")).contains("https://tools.example.com");
        assertThat(send("*", "OPTIONS", "/v2/apps", "http://a").headers().first("Access-Control-Allow-Methods"))
                .get()
                .asString()
                .contains("PUT");
        assertThat(send("*", "PUT", "/v2/apps", "http://localhost:7070").text())
                .as("its own page")
                .isEqualTo("login");
    }

    @Test
    void otherSitesAndServicesOfAppsAreRefusedAsBefore() {
        assertThat(send("http://a", "PUT", "/v2/apps", "http://a.evil").status())
                .isEqualTo(403);
        assertThat(send("http://a", "OPTIONS", "/v2/apps", "https://a").status())
                .isEqualTo(403);
        assertThat(send("http://a", "GET", "/service/web", "http://a").status()).isEqualTo(403);
    }

    @Test
    void wrongOriginsAreNamed() {
        assertThatThrownBy(() -> CrossOrigin.of(List.of("*"), false)).hasMessageContaining("require a login");
        assertThatThrownBy(() -> CrossOrigin.of(List.of("tools.example.com"), true))
                .hasMessageContaining("'tools.example.com': expected");
    }
}
