package io.slipway.ui;

import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.runtime.loop.Blocking;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code /docs/}: the manual of this release, from the files of the distribution. Thread-safe. */
public final class ManualPages implements HttpHandler {
    /** What it serves. */
    public static final Component COMPONENT = Component.of("manual", "/docs")
            .passes(Route.passed("GET", "/docs/**", Need.LOGIN, "the manual").follower(Follower.HERE));

    /** No name that fits can lead out of the folder. */
    private static final Pattern FILE = Pattern.compile("/docs/((?:[a-z0-9-]+/)?[a-z0-9-]+)(?:\\.([a-z]+))?");

    private static final String HTML = "text/html; charset=utf-8";
    private static final String NO_PAGE = "<!doctype html><html lang=en><title>No such page</title>"
            + "<p>The manual of this version has no such page. <a href=/docs/>Its contents</a> list all pages.";

    private static final Map<String, String> TYPES = Map.of(
            "html", HTML,
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml",
            "png", "image/png");

    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self';"
            + " img-src 'self' data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private final Path folder;

    /** @param folder has {@code index.html} */
    public ManualPages(Path folder) {
        this.folder = folder;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return CompletableFuture.supplyAsync(() -> answer(request), Blocking.THREADS);
    }

    private HttpResponse answer(HttpRequest request) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            HttpResponse.Full refusal = HttpResponse.message(405, "the manual can only be read: GET");
            return refusal.withHeaders(refusal.headers().with("Allow", "GET, HEAD"));
        }
        Matcher name = FILE.matcher(request.path().replaceFirst("^/docs/?$", "/docs/index"));
        if (name.matches()) {
            String suffix = name.group(2);
            // Messages name the pages by their sources.
            if ((suffix == null || suffix.equals("md")) && Files.exists(folder.resolve(name.group(1) + ".html"))) {
                return new HttpResponse.Full(
                        302, Headers.of("Location", "/docs/" + name.group(1) + ".html"), new byte[0]);
            }
            Path file = folder.resolve(name.group(1) + "." + suffix);
            String type = suffix == null ? null : TYPES.get(suffix);
            if (type != null && Files.isRegularFile(file)) {
                return served(file, type);
            }
        }
        if (request.headers().first("Accept").orElse("").contains("text/html")) {
            return new HttpResponse.Full(404, headers(HTML), NO_PAGE.getBytes(StandardCharsets.UTF_8));
        }
        return HttpResponse.message(404, "the manual of this version has no such page; /docs/ lists all pages");
    }

    private static HttpResponse served(Path file, String type) {
        try {
            return new HttpResponse.Full(200, headers(type), Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Headers headers(String type) {
        return Headers.of(
                "Content-Type", type,
                "Content-Security-Policy", POLICY,
                "Cache-Control", "private, max-age=300",
                "Referrer-Policy", "same-origin",
                "X-Content-Type-Options", "nosniff");
    }
}
