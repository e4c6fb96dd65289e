package io.slipway.probes;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.endpoints.Prometheus;
import io.slipway.http.AuthorizedTransport;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.http.ResponseReader;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.runtime.web.ServiceLogin;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Sends instant queries to one Prometheus. Thread-safe.
 *
 * @see <a href="https://prometheus.io/docs/prometheus/latest/querying/api/#instant-queries">the API</a>
 */
public final class PrometheusClient implements Prometheus {
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(3);
    private static final Duration LIMIT = Duration.ofSeconds(9);

    /** Users write the queries, and one that selects all series must not fill the memory of a master. */
    private static final int BYTES_MAX = 64 * 1024;

    private static final String ONE_SERIES = "combine them into one, such as with sum(...) or max(...)";

    private static final Pattern PACKAGE_PATH = Pattern.compile("^/service/(.+)/prometheus/?$");

    private final HttpTransport server;
    private final Duration limit;

    PrometheusClient(HttpTransport server, Duration limit) {
        this.server = server;
        this.limit = limit;
    }

    /**
     * @param url the setting {@code prometheus-url}
     * @param secrets has the password, if that is the address of the package monitoring with a login
     */
    public static Prometheus of(Optional<String> url, Function<String, Optional<String>> secrets) {
        if (url.isEmpty()) {
            return Prometheus.NONE;
        }
        URI base = URI.create(url.get());
        HttpTransport server = new NetworkTransport(base, CONNECT_LIMIT, LIMIT);
        Optional<String> secret = PACKAGE_PATH
                .matcher(base.getPath())
                .results()
                .map(found -> found.group(1) + "/password")
                .findFirst();
        return query -> new PrometheusClient(
                        secret.flatMap(secrets)
                                .<HttpTransport>map(
                                        password -> new AuthorizedTransport(server, ServiceLogin.header(password)))
                                .orElse(server),
                        LIMIT)
                .value(query);
    }

    @Override
    public CompletableFuture<OptionalDouble> value(String query) {
        String form = "timeout=" + limit.toMillis() + "ms&query=" + URLEncoder.encode(query, StandardCharsets.UTF_8);
        HttpRequest request = HttpRequest.of(
                "POST",
                "/api/v1/query",
                Headers.of("Content-Type", "application/x-www-form-urlencoded"),
                form.getBytes(StandardCharsets.UTF_8));
        return ResponseReader.whole(server, request, BYTES_MAX)
                .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
                .handle((response, failure) -> {
                    if (failure == null) {
                        return read(query, response);
                    }
                    throw new IllegalStateException(explain(query, failure.getCause()), failure);
                });
    }

    private String explain(String query, @Nullable Throwable cause) {
        if (cause instanceof ResponseReader.TooLongException) {
            return "the query '" + query + "' returns more than " + BYTES_MAX / 1024 + " KiB of series; " + ONE_SERIES;
        }
        return cause instanceof IOException
                ? "Prometheus (the setting prometheus-url) does not answer: " + cause.getMessage()
                : "Prometheus did not answer the query '" + query + "' within " + limit.toMillis()
                        + " ms; simplify it, or use a recording rule";
    }

    private static OptionalDouble read(String query, HttpResponse.Full response) {
        JsonNode json = parse(response.body());
        if (json.path("status").asText().equals("error")) {
            throw new IllegalStateException("Prometheus refuses the query '" + query + "': "
                    + json.path("error").asText());
        }
        if (!json.path("status").asText().equals("success")) {
            throw new IllegalStateException("the server at prometheus-url answers with status " + response.status()
                    + " and not like Prometheus; set it to the URL that /api/v1/query is below");
        }
        JsonNode result = json.path("data").path("result");
        String type = json.path("data").path("resultType").asText();
        if (type.equals("scalar")) {
            return number(result);
        }
        if (!type.equals("vector")) {
            throw new IllegalStateException("the query '" + query + "' returns a " + type
                    + ", not a number; use a function such as rate(...) or avg_over_time(...) for a range");
        }
        if (result.size() > 1) {
            throw new IllegalStateException(
                    "the query '" + query + "' returns " + result.size() + " series; " + ONE_SERIES);
        }
        return number(result.path(0).path("value"));
    }

    private static JsonNode parse(byte[] body) {
        try {
            return Json.parse(body);
        } catch (JsonException e) {
            return Json.object();
        }
    }

    /** A sample is a time and a text, which can also be NaN, +Inf or -Inf. */
    private static OptionalDouble number(JsonNode sample) {
        double value = sample.path(1).asDouble(Double.NaN);
        return Double.isFinite(value) ? OptionalDouble.of(value) : OptionalDouble.empty();
    }
}
