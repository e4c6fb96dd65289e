package io.slipway.http;

import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A page for browsers, from a resource of the program. {@code {{style}}} and {@code {{script}}} in its elements of
 * these names are replaced by the common {@code page.css} and {@code page.js}. Any other {@code {{name}}} is a value,
 * which is always displayed as text. The browser runs only the scripts of the resource, because the
 * {@code Content-Security-Policy} has their hashes. Immutable.
 */
public final class HtmlPage {
    private static final Pattern INLINE = Pattern.compile("<(style|script)>(.*?)</\\1>", Pattern.DOTALL);
    private static final Pattern VALUE = Pattern.compile("\\{\\{([a-z]+)}}");

    private final String html;
    private final Headers headers;

    private HtmlPage(String html, String policy) {
        this.html = html;
        this.headers = Headers.of(
                "Content-Type",
                "text/html; charset=utf-8",
                "Content-Security-Policy",
                policy,
                "X-Content-Type-Options",
                "nosniff");
    }

    /**
     * Loads a page.
     *
     * @param owner the class beside which the resource is
     * @throws IllegalStateException if there is no such resource
     */
    public static HtmlPage load(Class<?> owner, String name) {
        return load(owner, name, "'self'");
    }

    /** @param reaches where its scripts may send requests, as {@code connect-src} of its policy */
    public static HtmlPage load(Class<?> owner, String name, String reaches) {
        String html = read(owner, name)
                .replace("{{style}}", theme() + read(HtmlPage.class, "page.css").strip())
                .replace("{{script}}", read(HtmlPage.class, "page.js").strip());
        return new HtmlPage(
                html,
                "default-src 'none'; connect-src " + reaches + "; img-src 'self'; form-action 'self'; base-uri 'none';"
                        + " frame-ancestors 'none'; style-src" + hashes(html, "style") + "; script-src"
                        + hashes(html, "script"));
    }

    /**
     * The page as a response.
     *
     * @param values by their names in the page
     * @throws IllegalArgumentException if one is missing
     */
    public HttpResponse.Full response(int status, Map<String, String> values) {
        String filled = VALUE.matcher(html).replaceAll(found -> {
            String value = values.get(found.group(1));
            if (value == null) {
                throw new IllegalArgumentException("the page needs a value for '" + found.group(1) + "'");
            }
            return Matcher.quoteReplacement(escaped(value));
        });
        return new HttpResponse.Full(status, headers, filled.getBytes(StandardCharsets.UTF_8));
    }

    /** The colours and fonts of all pages of Slipway, as CSS. */
    public static String theme() {
        return read(HtmlPage.class, "theme.css");
    }

    /** The text for use in HTML, also in quoted attributes. */
    public static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }

    private static String hashes(String html, String element) {
        StringBuilder hashes = new StringBuilder();
        for (Matcher found = INLINE.matcher(html); found.find(); ) {
            if (found.group(1).equals(element)) {
                hashes.append(" 'sha256-").append(sha256(found.group(2))).append('\'');
            }
        }
        return hashes.isEmpty() ? " 'none'" : hashes.toString();
    }

    private static String sha256(String text) {
        return Base64.getEncoder().encodeToString(Sha256.bytes(text));
    }

    private static String read(Class<?> owner, String name) {
        try (InputStream in = owner.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException(name + " is missing from the distribution; build it again");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
