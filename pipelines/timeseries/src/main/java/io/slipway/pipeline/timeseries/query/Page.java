package io.slipway.pipeline.timeseries.query;

import io.slipway.pipeline.timeseries.serving.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;

/** Serves the web page with its scripts and style from the jar. It loads nothing from other sites. */
final class Page {
    private record File(String resource, String contentType) {}

    private static final Map<String, File> FILES = Map.of(
            "/",
            new File("index.html", "text/html; charset=UTF-8"),
            "/index.html",
            new File("index.html", "text/html; charset=UTF-8"),
            "/page.js",
            new File("page.js", "text/javascript; charset=UTF-8"),
            "/reading.js",
            new File("reading.js", "text/javascript; charset=UTF-8"),
            "/rollups.js",
            new File("rollups.js", "text/javascript; charset=UTF-8"),
            "/charts.js",
            new File("charts.js", "text/javascript; charset=UTF-8"),
            "/theme.css",
            new File("theme.css", "text/css; charset=UTF-8"),
            "/page.css",
            new File("page.css", "text/css; charset=UTF-8"));

    Response respond(String path) {
        File file = FILES.get(path);
        if (file == null) {
            return Response.error(404, "unknown path " + path + "; the page is at /, the API below /api/v1");
        }
        try (InputStream in = Page.class.getResourceAsStream(file.resource())) {
            if (in == null) {
                throw new IllegalStateException("missing from the jar: " + file.resource());
            }
            byte[] bytes = in.readAllBytes();
            return new Response(200, file.contentType(), out -> out.write(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file.resource(), e);
        }
    }
}
