package io.slipway.scheduler.http;

import io.slipway.http.HtmlPage;
import io.slipway.http.HttpResponse;
import io.slipway.http.MetricsPage;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;

/** What a master says about itself: its metrics, and the OpenAPI description of its routes, also as a page. */
final class HelpRoutes {
    static final Routes<MetricsPage> ROUTES = Routes.of(
            Route.of("getMetrics", "GET", "/metrics", Need.VIEW, "Returns the metrics of this master.")
                    .follower(Follower.HERE)
                    .shows(Shows.NO_DEFINITIONS)
                    .returns(200, "object")
                    .by((metrics, request, path) -> metrics.handle(request)),
            Route.of(
                            "getMetricsAs",
                            "GET",
                            "/metrics/{format...}",
                            Need.VIEW,
                            "With 'prometheus', returns them as text.")
                    .follower(Follower.HERE)
                    .shows(Shows.NO_DEFINITIONS)
                    .returns(200, "text/plain")
                    .by((metrics, request, path) -> metrics.handle(request)),
            Route.of("getHelp", "GET", "/help", Need.VIEW, "Shows the description of the API as a page.")
                    .follower(Follower.HERE)
                    .shows(Shows.NO_DEFINITIONS)
                    .returns(200, "text/html")
                    .by((metrics, request, path) -> AppRoutes.done(
                            HtmlPage.load(HelpRoutes.class, "help.html").response(200, Map.of()))),
            Route.of("getOpenApi", "GET", "/help/openapi.json", Need.VIEW, "Returns the description of the API.")
                    .follower(Follower.HERE)
                    .shows(Shows.NO_DEFINITIONS)
                    .returns(200, "object")
                    .by((metrics, request, path) -> AppRoutes.done(description())));

    private HelpRoutes() {}

    private static HttpResponse description() {
        try (InputStream in = Objects.requireNonNull(HelpRoutes.class.getResourceAsStream("openapi.json"))) {
            return HttpResponse.json(200, in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
