package io.slipway.packages.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.MediaType;
import io.slipway.cosmosapi.MediaTypes;
import io.slipway.http.Headers;
import io.slipway.http.HttpError;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.replication.FormatLevelException;
import io.slipway.replication.NotLeadingException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The media types of a call.
 *
 * @param request the required {@code Content-Type}; empty for a GET
 * @param responses the possible values for {@code Accept}, in order of preference
 */
record Rpc(String request, List<String> responses) {
    private static final Logger LOG = LoggerFactory.getLogger(Rpc.class);
    private static final ObjectMapper MAPPER = JsonMapper.builder().build();
    private static final Pattern QUALITY = Pattern.compile(";\\s*[qQ]\\s*=\\s*([01](?:\\.[0-9]{0,3})?)\\s*(?:;|$)");

    static Rpc ofPackage(String kind, int... versions) {
        return new Rpc(
                MediaTypes.ofPackage(kind + "-request", 1),
                Arrays.stream(versions)
                        .mapToObj(version -> MediaTypes.ofPackage(kind + "-response", version))
                        .toList());
    }

    static Rpc ofService(String kind) {
        return new Rpc(
                MediaTypes.ofService(kind + "-request", 1), List.of(MediaTypes.ofService(kind + "-response", 1)));
    }

    /** Checks the media type of a request and parses its body. */
    ObjectNode body(HttpRequest http) {
        String type = required(http, "Content-Type");
        if (!MediaType.parse(type).equals(MediaType.parse(request))) {
            throw invalid("Content-Type", type, "[" + request + "]");
        }
        try {
            JsonNode body = MAPPER.readTree(http.body());
            if (body instanceof ObjectNode object) {
                return object;
            }
            if (body.isNull()) {
                return MAPPER.createObjectNode(); // the dcos CLI sends null for an empty request
            }
            throw notParsed("expected a JSON object");
        } catch (JsonProcessingException e) {
            throw notParsed(CosmosError.words(e));
        } catch (IOException e) {
            throw notParsed(e.toString());
        }
    }

    /** The media type of the response: the one that the client prefers. */
    String accepted(HttpRequest http) {
        String accept = required(http, "Accept");
        String best = "";
        double most = 0;
        for (String response : responses) {
            double quality = quality(accept, MediaType.parse(response));
            if (quality > most) {
                best = response;
                most = quality;
            }
        }
        if (best.isEmpty()) {
            throw invalid("Accept", accept, "one of " + responses);
        }
        return best;
    }

    /** The client's preference for a media type, from 0 (not accepted) to 1. */
    private static double quality(String accept, MediaType type) {
        return Arrays.stream(accept.split(","))
                .filter(range -> MediaType.parse(range).equals(type))
                .mapToDouble(range -> {
                    Matcher quality = QUALITY.matcher(range);
                    return quality.find() ? Double.parseDouble(quality.group(1)) : 1;
                })
                .findFirst()
                .orElse(0);
    }

    private static String required(HttpRequest http, String field) {
        return http.headers()
                .first(field)
                .filter(value -> !value.isBlank())
                .orElseThrow(() -> new CosmosException(
                        CosmosError.of("not_present", "Item header '" + field + "' not present but required")));
    }

    private static CosmosException invalid(String field, String value, String expected) {
        return new CosmosException(CosmosError.of(
                "not_valid", "Item header '" + field + "' is not valid: it is [" + value + "], expected " + expected));
    }

    private static CosmosException notParsed(String why) {
        return new CosmosException(CosmosError.of("not_parsed", "Item body cannot be converted: " + why));
    }

    static HttpResponse.Full answer(String mediaType, JsonNode body) {
        return new HttpResponse.Full(
                200, Headers.of("Content-Type", mediaType), body.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** The error response for a failed call. */
    static HttpResponse failure(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof HttpError refusal) {
            return refusal.answer();
        }
        CosmosError error = errorOf(cause);
        Headers headers = Headers.of("Content-Type", MediaTypes.ERROR);
        if (error.status() == 401) {
            headers =
                    headers.with("WWW-Authenticate", error.data().path("realm").asText("Basic"));
        }
        return new HttpResponse.Full(
                error.status(), headers, error.toJson().toString().getBytes(StandardCharsets.UTF_8));
    }

    private static CosmosError errorOf(Throwable cause) {
        if (cause instanceof CosmosException known) {
            return known.error();
        }
        if (cause instanceof NotLeadingException || cause instanceof RejectedExecutionException) {
            return CosmosError.of(
                            "ServiceUnavailable",
                            "The package manager cannot serve this now: " + cause.getMessage() + ". Try again.")
                    .withStatus(503);
        }
        if (cause instanceof FormatLevelException) {
            return CosmosError.of("UpgradeNotFinalized", String.valueOf(cause.getMessage()))
                    .withStatus(422);
        }
        LOG.error("packages: a request failed", cause);
        return CosmosError.of("unhandled_exception", String.valueOf(cause)).withStatus(500);
    }
}
