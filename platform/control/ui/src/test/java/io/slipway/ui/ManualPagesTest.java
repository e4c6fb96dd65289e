package io.slipway.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManualPagesTest {
    private ManualPages pages;

    @BeforeEach
    void write(@TempDir Path folder) throws IOException {
        Path html = Files.createDirectories(folder.resolve("html/apps")).getParent();
        Files.writeString(html.resolve("index.html"), "all");
        Files.writeString(html.resolve("apps/jobs.html"), "Jobs");
        Files.writeString(html.resolve("notes.txt"), "no page");
        Files.writeString(folder.resolve("outside.html"), "no page");
        pages = new ManualPages(html);
    }

    private HttpResponse.Full ask(HttpRequest request) {
        return (HttpResponse.Full) pages.handle(request).toCompletableFuture().join();
    }

    @Test
    void aPageMayLoadNothingFromElsewhere() {
        HttpResponse.Full page = ask(HttpRequest.get("/docs/apps/jobs.html"));

        assertThat(page.text()).isEqualTo("Jobs");
        assertThat(page.headers().first("Content-Security-Policy").orElseThrow())
                .startsWith("default-src 'none';")
                .doesNotContain("unsafe", "*", "http");
        assertThat(ask(HttpRequest.json("POST", "/docs/", "{}")).status()).isEqualTo(405);
    }

    @ParameterizedTest
    @CsvSource({"/docs,index", "/docs/,index", "/docs/apps/jobs.md,apps/jobs", "/docs/apps/jobs,apps/jobs"})
    void theNameInAMessageLeadsToThePage(String path, String page) {
        assertThat(ask(HttpRequest.get(path)).headers().first("Location")).contains("/docs/" + page + ".html");
    }

    @Test
    void aBrowserIsLedFromAnUnknownPageToTheContents() {
        HttpResponse.Full page =
                ask(HttpRequest.of("GET", "/docs/none.html", Headers.of("Accept", "text/html,*/*"), new byte[0]));

        assertThat(page.status()).isEqualTo(404);
        assertThat(page.headers().first("Content-Type")).contains("text/html; charset=utf-8");
        assertThat(page.text()).contains("<a href=/docs/>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"../outside.html", "%2e%2e/outside.html", "notes.txt", "apps", "apps/none.md"})
    void nothingElseIsServed(String path) {
        assertThat(ask(HttpRequest.get("/docs/" + path)).status()).isEqualTo(404);
    }
}
