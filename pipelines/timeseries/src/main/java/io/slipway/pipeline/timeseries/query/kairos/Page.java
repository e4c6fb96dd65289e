package io.slipway.pipeline.timeseries.query.kairos;

import io.slipway.pipeline.timeseries.http.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Serves the web page with its scripts and style from the jar. It loads nothing from other sites. */
final class Page {
    private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist/";
    private static final Map<String, String> ALIASES =
            Map.of("/", "index.html", "/uplot.js", UPLOT + "uPlot.iife.min.js", "/uplot.css", UPLOT + "uPlot.min.css");

    Response respond(String path) {
        if (!path.matches("/([a-z]+\\.(html|css|js))?")) {
            return unknown(path);
        }
        String resource = ALIASES.getOrDefault(path, path.substring(1));
        try (InputStream in = Page.class.getResourceAsStream(resource)) {
            if (in == null) {
                return unknown(path);
            }
            // uPlot's build as a module is not minified, and three times as large.
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    + (path.equals("/uplot.js") ? "\nexport default uPlot;\n" : "");
            String type = resource.substring(resource.lastIndexOf('.') + 1).replace("js", "javascript");
            return new Response(
                    200, "text/" + type + "; charset=UTF-8", out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + resource, e);
        }
    }

    private static Response unknown(String path) {
        return Response.error(404, "unknown path " + path + "; the page is at /, the API below /api/v1");
    }
}
