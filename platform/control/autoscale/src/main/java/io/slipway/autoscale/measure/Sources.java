package io.slipway.autoscale.measure;

import io.slipway.endpoints.Prometheus;
import io.slipway.endpoints.Proxies;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpTransport;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Where the values of metrics come from.
 *
 * @param agents the API of an agent by its id; empty if it is not registered
 * @param proxies count requests
 * @param services the API of stateful services, whose nodes report the lag of consumers
 */
public record Sources(
        Function<String, CompletionStage<Optional<HttpHandler>>> agents,
        Proxies proxies,
        HttpTransport services,
        Prometheus prometheus) {}
