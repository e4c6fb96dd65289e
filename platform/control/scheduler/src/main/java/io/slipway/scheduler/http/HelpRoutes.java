package io.slipway.scheduler.http;

import io.slipway.http.HtmlPage;
import io.slipway.http.HttpResponse;
import io.slipway.marathonapi.ApiError;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** {@code /help}: the API as a page, which is made from its OpenAPI description at {@code /help/openapi.json}. */
final class HelpRoutes {
    private HelpRoutes() {}

    static HttpResponse answer(Route route) {
        if (route.isEmpty()) {
            return HtmlPage.load(HelpRoutes.class, "help.html").response(200, Map.of());
        }
        if (!route.parts().equals(List.of("openapi.json"))) {
            throw new ApiError(404, "URI not found: " + route.request().path());
        }
        try (InputStream in = Objects.requireNonNull(HelpRoutes.class.getResourceAsStream("openapi.json"))) {
            return HttpResponse.json(200, in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
