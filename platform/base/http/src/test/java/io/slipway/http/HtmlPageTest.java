package io.slipway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HtmlPageTest {
    private final HtmlPage page = HtmlPage.load(HtmlPageTest.class, "test-page.html");

    @Test
    void valuesStayText() {
        String html = page.response(200, Map.of("title", "\" onclick='x", "text", "<b>{{title}} $1 & co</b>"))
                .text();

        assertThat(html)
                .contains("<p title=\"&quot; onclick=&#39;x\">")
                .contains("&lt;b&gt;{{title}} $1 &amp; co&lt;/b&gt;</p>")
                .contains("--ground: light-dark(");
    }

    @Test
    void theBrowserRunsOnlyItsOwnScripts() throws Exception {
        byte[] script = "show(\"a\");".getBytes(StandardCharsets.UTF_8);
        String hash = Base64.getEncoder()
                .encodeToString(MessageDigest.getInstance("SHA-256").digest(script));

        HttpResponse.Full response = page.response(401, Map.of("title", "", "text", "<script>alert(1)</script>"));

        assertThat(response.status()).isEqualTo(401);
        assertThat(response.headers().first("Content-Security-Policy").orElseThrow())
                .endsWith("script-src 'sha256-" + hash + "'")
                .doesNotContain("unsafe-inline");
    }

    @Test
    void missingValuesAndPagesAreErrors() {
        assertThatThrownBy(() -> page.response(200, Map.of("title", "a"))).hasMessageContaining("'text'");
        assertThatThrownBy(() -> HtmlPage.load(HtmlPageTest.class, "none.html")).hasMessageContaining("none.html");
    }
}
