package io.slipway.universe.spark.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.PathParameters;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.universe.spark.application.ApplicationSpec;
import io.slipway.universe.spark.application.ApplicationView;
import io.slipway.universe.spark.application.Wanted;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The routes for the cluster manager in drivers. A driver repeats everything that it wants with each PUT, so a lost
 * request or a restart of the service does no harm.
 */
final class ApplicationRoutes {
    private final SparkAccess spark;
    private final String sparkVersion;
    private final boolean history;

    private ApplicationRoutes(SparkAccess spark, String sparkVersion, boolean history) {
        this.spark = spark;
        this.sparkVersion = sparkVersion;
        this.history = history;
    }

    /** @param history whether there is a history server */
    static void add(Router router, SparkAccess spark, String sparkVersion, boolean history) {
        ApplicationRoutes routes = new ApplicationRoutes(spark, sparkVersion, history);
        router.on("GET", "/v1/applications", (request, parameters) -> routes.list())
                .on("GET", "/v1/applications/{id}", routes::watch)
                .on("PUT", "/v1/applications/{id}", routes::update)
                .on("DELETE", "/v1/applications/{id}", routes::end);
    }

    private CompletionStage<HttpResponse> list() {
        return spark.applications()
                .thenApply(all -> Replies.json(all.stream()
                        .map(view -> ApplicationJson.of(view, history))
                        .toList()));
    }

    private CompletionStage<HttpResponse> watch(HttpRequest request, PathParameters parameters) {
        String version = request.query().first("version").orElse("-1");
        if (!version.matches("-?\\d{1,18}")) {
            return Replies.done(HttpResponse.message(400, "version is '" + version + "', expected a number"));
        }
        String id = parameters.get("id");
        return spark.watch(id, Long.parseLong(version)).thenApply(view -> reply(id, view));
    }

    private HttpResponse reply(String id, Optional<ApplicationView> view) {
        return view.map(found -> Replies.json(ApplicationJson.of(found, history)))
                .orElseGet(() -> HttpResponse.message(404, "there is no application '" + id + "'"));
    }

    private CompletionStage<HttpResponse> update(HttpRequest request, PathParameters parameters) {
        String id = parameters.get("id");
        ApplicationSpec spec;
        List<Wanted> wanted;
        List<Integer> released = new ArrayList<>();
        try {
            JsonNode json = Json.parse(request.text());
            SparkVersion.check("Spark", json.path("sparkVersion").textValue(), sparkVersion);
            spec = ApplicationJson.spec(id, json);
            wanted = ApplicationJson.wanted(json.path("executors"));
            json.path("released").forEach(one -> released.add(one.asInt()));
        } catch (RuntimeException e) {
            return Replies.done(HttpResponse.message(400, Replies.message(e)));
        }
        return spark.update(spec, wanted, released)
                .thenCompose(view -> view.isPresent() ? Replies.done(reply(id, view)) : ended(id))
                .exceptionally(Replies::failed);
    }

    private CompletionStage<HttpResponse> ended(String id) {
        return spark.watch(id, -1)
                .thenApply(view -> view.filter(ApplicationView::isRefused)
                        .map(refused -> HttpResponse.message(403, refused.ended()))
                        .orElseGet(() -> HttpResponse.message(410, "the application '" + id + "' has ended")));
    }

    private CompletionStage<HttpResponse> end(HttpRequest request, PathParameters parameters) {
        String id = parameters.get("id");
        return spark.end(id)
                .thenApply(known -> known
                        ? HttpResponse.empty(204)
                        : (HttpResponse) HttpResponse.message(404, "there is no application '" + id + "'"))
                .exceptionally(Replies::failed);
    }
}
