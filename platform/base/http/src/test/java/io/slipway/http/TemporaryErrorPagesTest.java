package io.slipway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TemporaryErrorPagesTest {
    private static final String BROWSER = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";

    private static HttpResponse.Full ask(String method, String accept, HttpResponse answer) {
        HttpRequest request = HttpRequest.of(method, "/", Headers.of("Accept", accept), new byte[0]);
        return (HttpResponse.Full) new TemporaryErrorPages(asked -> CompletableFuture.completedStage(answer))
                .handle(request)
                .toCompletableFuture()
                .join();
    }

    @Test
    void browsersGetAPageThatReloads() {
        String said = "Slipway is \"starting\" <b>\\ ü 🙂";
        HttpResponse.Full answer = HttpResponse.message(503, said);
        HttpResponse.Full page =
                ask("GET", BROWSER, answer.withHeaders(answer.headers().with("Retry-After", "1")));

        assertThat(page.status()).isEqualTo(503);
        assertThat(page.headers().all("Content-Type")).containsExactly("text/html; charset=utf-8");
        assertThat(page.headers().first("Retry-After")).contains("1");
        assertThat(page.text())
                .contains("<p>Slipway is &quot;starting&quot; &lt;b&gt;\\ ü 🙂</p>", "http-equiv=\"refresh\"");
    }

    /** The second is the default of Java's old HTTP client. */
    @ValueSource(
            strings = {"application/json", "text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2", "*/*", "text/plain"})
    @ParameterizedTest
    void programsGetJson(String accept) {
        assertThat(ask("GET", accept, HttpResponse.message(503, "no")).text())
                .isEqualTo("{\"message\":\"no\",\"code\":\"unavailable\"}");
    }

    @Test
    void doesNotChangeOtherErrors() {
        assertThat(ask("GET", BROWSER, HttpResponse.message(404, "no")).text())
                .isEqualTo("{\"message\":\"no\",\"code\":\"not-found\"}");
        assertThat(ask("POST", BROWSER, HttpResponse.message(503, "no")).text())
                .isEqualTo("{\"message\":\"no\",\"code\":\"unavailable\"}");
        assertThat(ask("GET", BROWSER, HttpResponse.json(503, "{\"a\":1}")).text())
                .isEqualTo("{\"a\":1}");
    }
}
