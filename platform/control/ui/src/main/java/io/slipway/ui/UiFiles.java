package io.slipway.ui;

import io.slipway.http.Headers;
import io.slipway.http.HtmlPage;
import io.slipway.http.HttpResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * All files of the UI: the page, its style, the libraries, and the modules that {@code main.js} leads to. Their folder
 * in the URL is named after a hash of all of them, so browsers can keep them for good. Immutable.
 */
final class UiFiles {
    /** Followed by the hash. */
    static final String ASSETS = "/ui/assets/";

    private static final String PREACT = "/META-INF/resources/webjars/preact/10.28.0/";
    private static final String HTM = "/META-INF/resources/_static/htm/3.1.1/";
    /** The resources of the names in the import map. */
    private static final Map<String, String> LIBRARIES = Map.of(
            "preact", PREACT + "dist/preact.module.js",
            "preact/hooks", PREACT + "hooks/dist/hooks.module.js",
            "htm", HTM + "dist/htm.module.js",
            "htm/preact", HTM + "preact/index.module.js");

    /** Only loaded for a terminal. */
    private static final String XTERM = "/META-INF/resources/webjars/xterm/4.9.0/";

    /** Only loaded for a chart. */
    private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist/";

    /** Group 1 is {@code from} for a module that is needed at once. */
    private static final Pattern IMPORT = Pattern.compile("(from |import\\()'(\\.[./\\w-]+\\.js)'");

    private static final Pattern INLINE_SCRIPT =
            Pattern.compile("<script(?: type=\"importmap\")?>(.*?)</script>", Pattern.DOTALL);

    private final Map<String, Asset> assets = new HashMap<>();
    private final HttpResponse.Full page;

    /** @throws IllegalStateException if a file is missing */
    UiFiles() {
        Map<String, String> texts = new TreeMap<>(modules(true));
        Set<String> first = new TreeSet<>(modules(false).keySet());
        LIBRARIES.forEach((name, resource) -> {
            texts.put(library(name), withoutSourceMap(resource));
            first.add(library(name));
        });
        texts.put("app.css", HtmlPage.theme() + read("app.css"));
        texts.put("lib/xterm.js", withoutSourceMap(XTERM + "lib/xterm.js"));
        texts.put("lib/xterm.css", read(XTERM + "css/xterm.css"));
        // Its build as a module is not minified, and three times as large.
        texts.put("lib/uplot.js", read(UPLOT + "uPlot.iife.min.js") + "\nexport default uPlot;\n");
        texts.put("lib/uplot.css", read(UPLOT + "uPlot.min.css"));
        texts.put("icon.svg", read("icon.svg"));
        String base = ASSETS + HexFormat.of().formatHex(sha256(texts.toString()), 0, 6) + "/";
        texts.forEach((name, text) -> assets.put(base + name, new Asset(name, text)));
        String imports = new TreeSet<>(LIBRARIES.keySet())
                .stream()
                        .map(name -> "\"" + name + "\":\"" + base + library(name) + "\"")
                        .collect(Collectors.joining(","));
        String preloads = first.stream()
                .map(name -> "<link rel=\"modulepreload\" href=\"" + base + name + "\">")
                .collect(Collectors.joining("\n"));
        this.page = page(read("index.html")
                .replace("{{imports}}", imports)
                .replace("{{preloads}}", preloads)
                .replace("{{base}}", base));
    }

    private static String withoutSourceMap(String resource) {
        return read(resource).replaceAll("//# sourceMappingURL=.*", "");
    }

    private static String library(String name) {
        return "lib/" + name.replace('/', '-') + ".js";
    }

    /** @param lazy also the modules that are loaded when their page is opened */
    static Map<String, String> modules(boolean lazy) {
        Map<String, String> found = new TreeMap<>();
        ArrayDeque<String> left = new ArrayDeque<>(List.of("main.js"));
        while (!left.isEmpty()) {
            String name = left.remove();
            if (!found.containsKey(name)) {
                String text = read(name);
                found.put(name, text);
                for (Matcher next = IMPORT.matcher(text); next.find(); ) {
                    if (lazy || next.group(1).startsWith("from")) {
                        left.add(URI.create(name).resolve(next.group(2)).toString());
                    }
                }
            }
        }
        return found;
    }

    private static HttpResponse.Full page(String html) {
        String hashes = INLINE_SCRIPT
                .matcher(html)
                .results()
                .map(script -> " 'sha256-" + Base64.getEncoder().encodeToString(sha256(script.group(1))) + "'")
                .collect(Collectors.joining());
        String policy = "default-src 'none'; script-src 'self'" + hashes + "; style-src 'self'; img-src 'self';"
                + " connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none';"
                + " require-trusted-types-for 'script'";
        Headers headers = Headers.of(
                "Content-Type", "text/html; charset=utf-8",
                "Content-Security-Policy", policy,
                "Cache-Control", "no-store",
                "Referrer-Policy", "same-origin",
                "X-Content-Type-Options", "nosniff");
        return new HttpResponse.Full(200, headers, html.getBytes(StandardCharsets.UTF_8));
    }

    /** The one page, which shows what its address says. */
    HttpResponse.Full page() {
        return page;
    }

    /** The file at a path below {@link #ASSETS}. */
    Optional<Asset> asset(String path) {
        return Optional.ofNullable(assets.get(path));
    }

    private static byte[] sha256(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is missing in this Java", e);
        }
    }

    private static String read(String resource) {
        try (InputStream in = UiFiles.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException(resource + " is missing from the distribution; build it again");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
