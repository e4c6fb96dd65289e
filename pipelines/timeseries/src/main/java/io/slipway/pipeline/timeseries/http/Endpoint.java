package io.slipway.pipeline.timeseries.http;

/** Handles requests. Must be thread-safe. */
@FunctionalInterface
public interface Endpoint {
    Response respond(Request request);
}
