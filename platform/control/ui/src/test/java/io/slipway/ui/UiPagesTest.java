package io.slipway.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class UiPagesTest {
    private static final Path SOURCES = Path.of("src/main/resources/io/slipway/ui");

    private final UiPages pages = new UiPages();

    private HttpResponse.Full ask(HttpRequest request) {
        return (HttpResponse.Full) pages.handle(request).toCompletableFuture().join();
    }

    private List<String> filesOfThePage() {
        return Pattern.compile("/ui/assets/[^\"]+")
                .matcher(ask(HttpRequest.get("/ui/")).text())
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    @Test
    void everyAddressHasThePageWithAStrictPolicy() {
        HttpResponse.Full page = ask(HttpRequest.get("/ui/service/shop/cart/-/logs"));

        assertThat(page.text()).isEqualTo(ask(HttpRequest.get("/ui/")).text()).doesNotContain("{{", "http:", "https:");
        assertThat(page.headers().first("Content-Security-Policy").orElseThrow())
                .startsWith("default-src 'none';")
                .contains("require-trusted-types-for 'script'", "frame-ancestors 'none'")
                .doesNotContain("unsafe", "*", "http");
        assertThat(ask(HttpRequest.get("/ui")).headers().first("Location")).contains("/ui/");
        assertThat(ask(HttpRequest.json("POST", "/ui/", "{}")).status()).isEqualTo(405);
    }

    @Test
    void theFirstPageIsSmallAndCanBeKept() throws IOException {
        long plainBytes = 0;
        for (String path : filesOfThePage()) {
            HttpResponse.Full plain = ask(HttpRequest.get(path));
            HttpResponse.Full packed =
                    ask(HttpRequest.get(path).withHeaders(Headers.of("Accept-Encoding", "gzip, br")));
            assertThat(plain.headers().first("Cache-Control").orElse(""))
                    .as(path)
                    .contains("immutable");
            try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(packed.body()))) {
                assertThat(in.readAllBytes()).isEqualTo(plain.body());
            }
            plainBytes += plain.body().length;
        }
        assertThat(plainBytes).isBetween(30_000L, 150 * 1024L);
    }

    @Test
    void onlyFilesOfThisVersionAreServed() {
        String file = filesOfThePage().get(0);
        String folder = file.substring(0, file.lastIndexOf('/'));

        assertThat(ask(HttpRequest.get(folder + "/lib/xterm.js")).status()).isEqualTo(200);
        for (String path :
                List.of("/ui/assets/000000000000/main.js", folder + "/UiFiles.class", folder + "/../main.js")) {
            assertThat(ask(HttpRequest.get(path)).status()).as(path).isEqualTo(404);
        }
    }

    @Test
    void everyModuleIsUsed() throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            assertThat(files.map(file -> SOURCES.relativize(file).toString()).filter(name -> name.endsWith(".js")))
                    .containsExactlyInAnyOrderElementsOf(UiFiles.modules(true).keySet());
        }
    }

    /** There is no compiler, and a browser only finds a wrong name when its page is opened. */
    @Test
    void modulesImportWhatOthersExportAndUseIt() {
        Map<String, String> modules = UiFiles.modules(true);
        modules.forEach((name, text) -> Pattern.compile("import \\{([^}]+)} from '([^']+)';")
                .matcher(text)
                .results()
                .forEach(found -> {
                    for (String imported : found.group(1).strip().split(",\\s*")) {
                        assertThat(Pattern.compile("\\b" + imported + "\\b")
                                        .matcher(text.substring(found.end()))
                                        .find())
                                .as("%s uses %s", name, imported)
                                .isTrue();
                        if (found.group(2).startsWith(".")) {
                            assertThat(modules.get(URI.create(name)
                                            .resolve(found.group(2))
                                            .toString()))
                                    .as("%s imports %s", name, imported)
                                    .containsPattern(
                                            "export (const|class|function|async function) " + imported + "\\b");
                        }
                    }
                }));
    }

    @Test
    void modulesWriteNoMarkupAndStayShort() {
        UiFiles.modules(true).forEach((name, text) -> {
            assertThat(text)
                    .as(name)
                    .startsWith("// ")
                    .doesNotContainIgnoringCase("innerHTML", "insertAdjacentHTML", "eval(");
            assertThat(text.lines())
                    .as(name)
                    .hasSizeLessThan(300)
                    .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(140));
        });
    }
}
