package io.slipway.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.endpoints.Endpoint;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ServiceLabels;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyHeadersTest {
    private static final URI SERVER = URI.create("http://10.0.0.7:31005");
    private final ProxyHeaders stripped = fields(true);
    private final ProxyHeaders whole = fields(false);

    private static ProxyHeaders fields(boolean stripped) {
        return new ProxyHeaders(
                new ServiceRoute(
                        new ServiceLabels("x", "http", 0, stripped, false, false),
                        PathId.absolute("/x"),
                        List.of(
                                new ServiceRoute.Backend(
                                        "t",
                                        URI.create("http://10.0.0.8:31006"),
                                        Endpoint.State.READY,
                                        100,
                                        Duration.ofSeconds(10)),
                                new ServiceRoute.Backend(
                                        "t", SERVER, Endpoint.State.READY, 100, Duration.ofSeconds(10))),
                        "",
                        ""),
                "slipway:7070");
    }

    @Test
    void theServiceGetsTheAddressOfTheClientAndItsPrefix() {
        Headers sent = Headers.of("X-Forwarded-For", "1.2.3.4", "X-Forwarded-Host", "evil", "Accept", "*/*");
        HttpRequest request = HttpRequest.of("GET", "/service/x/", sent, new byte[0]);

        Headers fields = stripped.toService(request, sent, true);
        assertThat(fields.first("X-Forwarded-For")).contains("1.2.3.4, loopback");
        assertThat(fields.all("X-Forwarded-Host")).containsExactly("slipway:7070");
        assertThat(fields.first("X-Forwarded-Proto")).contains("https");
        assertThat(fields.first("X-Forwarded-Prefix")).contains("/service/x");
        assertThat(fields.first("Accept")).contains("*/*");
        assertThat(whole.toService(request, sent, false).first("X-Forwarded-Prefix"))
                .as("its paths have the prefix")
                .isEmpty();
    }

    @Test
    void fieldsThatTheProxySetsCannotComeFromTheClient() {
        Headers sent = Headers.of(
                "Accept", "*/*", "X-Real-IP", "1.2.3.4", "X-Forwarded-Proto", "gopher", "X-Forwarded-Prefix", "/evil");
        List<String> fields = new ArrayList<>();
        whole.toService(HttpRequest.get("/service/x/"), sent, false)
                .forEach((name, value) -> fields.add(name + ": " + value));

        assertThat(fields)
                .containsExactlyInAnyOrder(
                        "Accept: */*",
                        "X-Forwarded-For: loopback",
                        "X-Real-IP: loopback",
                        "X-Forwarded-Proto: http",
                        "X-Forwarded-Host: slipway:7070",
                        "Sec-Slipway-Door: x");
    }

    @CsvSource({
        "/login?a=1#b, /service/x/login?a=1#b, /login?a=1#b",
        "http://10.0.0.7:31005/a, /service/x/a, /a",
        "http://10.0.0.7:31005, /service/x/, /",
        "http://slipway:7070/a%2Fb, /service/x/a%2Fb, /a%2Fb",
        "http://slipway:7070/service/x/a, /service/x/a, /service/x/a",
        "/service/x, /service/x, /service/x",
        "/service/xy, /service/x/service/xy, /service/xy",
        "/find?q=a|b {c}, /service/x/find?q=a|b {c}, /find?q=a|b {c}",
        "a/b, a/b, a/b",
        "?q=1, ?q=1, ?q=1",
        "https://example.org/a, https://example.org/a, https://example.org/a",
        "http://[broken, http://[broken, http://[broken"
    })
    @ParameterizedTest
    void addressesOfTheServiceGetItsPrefix(String location, String expected, String unstripped) {
        assertThat(stripped.toClient("Location", location)).contains(expected);
        assertThat(whole.toClient("location", location)).contains(unstripped);
    }

    @Test
    void otherServicesDoNotGetACookie() {
        assertThat(stripped.toClient("Set-Cookie", "a=b; Path=/; HttpOnly"))
                .contains("a=b; Path=/service/x/; HttpOnly");
        assertThat(stripped.toClient("Set-Cookie", "a=b; Path=/app ; Secure"))
                .contains("a=b; Path=/service/x/app; Secure");
        assertThat(stripped.toClient("Set-Cookie", "a=b; path=/app")).contains("a=b; path=/service/x/app");
        assertThat(whole.toClient("Set-Cookie", "a=b; Path=/service/x")).contains("a=b; Path=/service/x");
    }
}
