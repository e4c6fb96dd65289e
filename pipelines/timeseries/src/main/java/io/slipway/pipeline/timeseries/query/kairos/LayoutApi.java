package io.slipway.pipeline.timeseries.query.kairos;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.slipway.client.Timeseries;
import io.slipway.pipeline.timeseries.http.Endpoint;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.model.Layout;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Store;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** {@code GET} and {@code PUT /api/v1/layout?metric=NAME}: the {@link Layout} of a metric. Thread-safe. */
record LayoutApi(Store store) implements Endpoint {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String EXPECTED = "expected JSON such as {\"seriesTags\":[\"shop\"],\"identity\":\"order\"}";

    private record Body(
            @Nullable List<@Nullable String> seriesTags,
            @Nullable String identity) {}

    @Override
    public Response respond(Request request) {
        String metric = request.query().getOrDefault("metric", "");
        if (metric.isEmpty() || metric.length() > Point.MAX_METRIC) {
            return Response.error(400, "the parameter metric is '" + metric + "', expected the name of a metric");
        }
        try {
            return switch (request.method()) {
                case "GET", "HEAD" -> response(store.layouts().of(metric));
                case "PUT" -> set(metric, layout(request.body()));
                default ->
                    Response.error(
                            405, request.path() + " does not support " + request.method() + ", expected GET or PUT");
            };
        } catch (IOException e) {
            return Response.error(400, "the body is not a layout, " + EXPECTED);
        } catch (IllegalArgumentException e) {
            return Response.error(400, String.valueOf(e.getMessage()));
        }
    }

    private static Layout layout(byte[] json) throws IOException {
        Body body = JSON.readValue(json, Body.class);
        if (body == null || body.seriesTags() == null) {
            throw new IllegalArgumentException("seriesTags is missing, " + EXPECTED);
        }
        return new Layout(
                body.seriesTags().stream().map(tag -> Objects.toString(tag, "")).toList(), body.identity());
    }

    private Response set(String metric, Layout layout) {
        if (!layout.seriesTags().equals(store.layouts().of(metric).seriesTags()) && store.hasPoints(metric)) {
            return Response.error(
                    409,
                    "metric " + metric + " has points, so its series tags cannot change; export it, delete it,"
                            + " set the layout, and load the export");
        }
        store.setLayout(metric, layout);
        return response(layout);
    }

    private static Response response(Layout layout) {
        return Response.json(200, new Timeseries.Layout(layout.seriesTags(), Optional.ofNullable(layout.identity())));
    }
}
