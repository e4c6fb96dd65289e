package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.id.Ids;
import java.net.ConnectException;
import java.net.URLDecoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Sends requests to the front door, and converts all failures to {@link ClientException}. Thread-safe. */
final class ApiClient {
    private static final byte[] NO_BODY = new byte[0];

    /** Warnings about an accepted request that is probably a mistake, one sentence per field. */
    private static final String WARNING = "X-Slipway-Warning";

    /** Why a response may be out of date. */
    private static final String STALE = "X-Slipway-Stale";

    private static final int OVERLOAD_RETRIES_MAX = 5;

    /** The cluster carries out requests with the same key only once. */
    private static final String IDEMPOTENCY_KEY = "Idempotency-Key";

    private static final List<Class<?>> NEVER_SENT = List.of(UnknownHostException.class, ConnectException.class);
    private static final List<Class<?>> INTERRUPTED = List.of(InterruptedException.class);
    private static final int RETRIES_MAX = 4;

    private final HttpTransport transport;
    private final Duration timeout;
    private final Consumer<String> onWarning;
    private final Consumer<Duration> pause;
    private final Headers precondition;
    private final Refusal refusal;

    /**
     * @param onWarning receives the warnings of the cluster
     * @param pause waits before a retry
     */
    ApiClient(HttpTransport transport, Duration timeout, Consumer<String> onWarning, Consumer<Duration> pause) {
        this.pause = pause;
        this.transport = transport;
        this.timeout = timeout;
        this.onWarning = onWarning;
        this.precondition = Headers.NONE;
        this.refusal = Refusal.HARMFUL;
    }

    private ApiClient(ApiClient other, Headers precondition, Refusal refusal) {
        this.pause = other.pause;
        this.transport = other.transport;
        this.timeout = other.timeout;
        this.onWarning = other.onWarning;
        this.precondition = precondition;
        this.refusal = refusal;
    }

    /** A client whose changes are refused with 412 unless their object has this version; empty for any. */
    ApiClient expecting(String version) {
        return version.isEmpty() ? this : new ApiClient(this, Headers.of("If-Match", '"' + version + '"'), refusal);
    }

    /** A client whose changes are refused with 412 if their object exists. */
    ApiClient creating() {
        return new ApiClient(this, Headers.of("If-None-Match", "*"), refusal);
    }

    ApiClient refusing(Refusal other) {
        return new ApiClient(this, precondition, other);
    }

    /** The headers of a request that may change something. */
    private Headers changing() {
        return precondition
                .with("Accept", "application/json")
                .with("X-Slipway-Refuse", refusal.name().toLowerCase(Locale.ROOT));
    }

    /** An object with its version. */
    record Versioned(Json json, String version) {}

    Versioned read(String path) {
        HttpResponse.Full response = call(request("GET", path, Headers.of("Accept", "application/json"), NO_BODY));
        return new Versioned(
                json(response, path),
                response.headers().first("ETag").orElse("").replaceAll("^W/|\"", ""));
    }

    Json get(String path) {
        return read(path).json();
    }

    <T extends Record> T get(String path, Class<T> type) {
        return decode(get(path), type, path);
    }

    /** For a response that is an array. */
    <T extends Record> List<T> list(String path, Class<T> type) {
        return get(path).items().stream().map(item -> decode(item, type, path)).toList();
    }

    /** @throws ClientException if the response does not fit the record */
    static <T extends Record> T decode(Json response, Class<T> type, String path) {
        try {
            return response.as(type);
        } catch (JsonException e) {
            throw ClientException.malformed(
                    "cannot read the response to " + path + ": " + e.getMessage()
                            + ". The server may have another release than this program",
                    e);
        }
    }

    /** Returns the result of a call, or nothing if the call gets the status 404. */
    static <T> Optional<T> unlessMissing(Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (ClientException e) {
            if (e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    <T extends Record> T send(String method, String path, Json body, Class<T> type) {
        return decode(send(method, path, body), type, path);
    }

    /** As {@link #change}, and it is sent again up to {@code retries} times while no master leads. */
    Json changeThroughFailover(String method, String path, Json body, int retries) {
        AtomicInteger left = new AtomicInteger(retries);
        return change(method, path, body, () -> left.getAndDecrement() > 0);
    }

    /**
     * Returns a response whose strings contain the bytes of a file, which need not be valid UTF-8. Each character of
     * the result is one byte.
     */
    Json getBytes(String path) {
        byte[] body = call(request("GET", path, Headers.of("Accept", "application/json"), NO_BODY))
                .body();
        try {
            return Json.parse(new String(body, StandardCharsets.ISO_8859_1));
        } catch (JsonException e) {
            throw notJson(path, e);
        }
    }

    Json send(String method, String path, Json body) {
        byte[] bytes = body.isMissing() ? NO_BODY : body.toString().getBytes(StandardCharsets.UTF_8);
        Headers headers = changing();
        if (bytes.length > 0) {
            headers = headers.with("Content-Type", "application/json");
        }
        return json(call(request(method, path, headers, bytes)), path);
    }

    /** Sends bytes that are not JSON, or must not be changed. */
    Json sendBytes(String method, String path, String type, byte[] body) {
        return json(
                call(request(method, path, Headers.of("Accept", "application/json", "Content-Type", type), body)),
                path);
    }

    /**
     * Changes apps or groups. If there is no response the request is sent again. The cluster recognizes it and makes
     * the change only once.
     */
    Json change(String method, String path, Json body) {
        return change(method, path, body, () -> false);
    }

    /**
     * @param retry whether to continue when the usual retries are used up, or the cluster cannot be reached at all
     */
    Json change(String method, String path, Json body, BooleanSupplier retry) {
        return json(changed(method, path, body, retry), path);
    }

    /**
     * A change whose deployment is only named in a header of the response.
     *
     * @param version the version that it changes, which must still be the present one; empty for any
     */
    Change deploy(String method, String path, Json body, String version) {
        HttpResponse.Full response = expecting(version).changed(method, path, body, () -> false);
        return new Change(
                response.headers().first("Marathon-Deployment-Id").orElse(""),
                json(response, path).get("version").text(""));
    }

    private HttpResponse.Full changed(String method, String path, Json body, BooleanSupplier retry) {
        Headers headers = changing().with(IDEMPOTENCY_KEY, Ids.secure().uuid().toString());
        byte[] bytes = body.isMissing() ? NO_BODY : body.toString().getBytes(StandardCharsets.UTF_8);
        HttpRequest request = request(
                method, path, bytes.length > 0 ? headers.with("Content-Type", "application/json") : headers, bytes);
        for (int retries = 0; ; retries++) {
            try {
                return call(request);
            } catch (ClientException e) {
                boolean maybeReceived = retries > 0 || !isCausedBy(e, NEVER_SENT);
                boolean worthRetrying = isUnanswered(e) && maybeReceived && retries < RETRIES_MAX;
                if (isCausedBy(e, INTERRUPTED)
                        || !(worthRetrying || ((isUnanswered(e) || isOutage(e)) && retry.getAsBoolean()))) {
                    throw e;
                }
                pause.accept(Duration.ofSeconds(Math.min(RETRIES_MAX, retries) + 1L));
            }
        }
    }

    static boolean isUnanswered(ClientException e) {
        return e.code() == ClientException.Code.UNREACHABLE || e.code() == ClientException.Code.TIMED_OUT;
    }

    /** The front door answers, but no master behind it does. */
    static boolean isOutage(ClientException e) {
        return e.status() >= 502 && e.status() <= 504;
    }

    private static boolean isCausedBy(Throwable failure, List<Class<?>> kinds) {
        Throwable cause = failure.getCause();
        return cause != null && (kinds.stream().anyMatch(kind -> kind.isInstance(cause)) || isCausedBy(cause, kinds));
    }

    /** @param url path and query, percent-encoded. The path in the request is decoded */
    static HttpRequest request(String method, String url, Headers headers, byte[] body) {
        // Definitions pass through this client unchanged, so what one leaves out is meant to be removed.
        HttpRequest request = HttpRequest.of(method, url, headers.with("X-Slipway-Fields", "all"), body);
        return request.path().indexOf('%') < 0
                ? request
                : request.withPath(URLDecoder.decode(request.path().replace("+", "%2B"), StandardCharsets.UTF_8));
    }

    Json post(String path, String contentType, String accept, Json body) {
        Headers headers = Headers.of("Content-Type", contentType, "Accept", accept);
        return json(call(request("POST", path, headers, body.toString().getBytes(StandardCharsets.UTF_8))), path);
    }

    /** Returns the response with any status. */
    HttpResponse.Full exchange(HttpRequest request) {
        String what = request.method() + " " + request.path();
        try {
            return transport.send(request).get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw ClientException.unanswered(
                    ClientException.Code.TIMED_OUT, what + " was not answered within " + timeout.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw ClientException.unanswered(
                    ClientException.Code.UNREACHABLE, what + " was not answered: " + words(cause), cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ClientException.unanswered(ClientException.Code.UNREACHABLE, what + " was given up: interrupted", e);
        }
    }

    /**
     * Retries while the cluster is overloaded and says when to retry. It has not carried out the request then, so a
     * retry is safe. If the overload does not end, the last error response is returned.
     */
    private HttpResponse.Full sendWithRetries(HttpRequest request) {
        HttpResponse.Full response = exchange(request);
        Duration waited = Duration.ZERO;
        for (int attempt = 1; attempt <= OVERLOAD_RETRIES_MAX; attempt++) {
            Optional<Duration> wait = retryAfter(response);
            if (wait.isEmpty() || waited.plus(wait.get()).compareTo(timeout) > 0) {
                return response;
            }
            Duration step = wait.get().multipliedBy(attempt);
            pause.accept(step);
            waited = waited.plus(step);
            response = exchange(request);
        }
        return response;
    }

    /** The cluster sends {@code Retry-After} in seconds, never as a date (RFC 9110 section 10.2.3). */
    private static Optional<Duration> retryAfter(HttpResponse.Full response) {
        boolean busy = response.status() == 429 || response.status() == 503;
        return response.headers()
                .first("Retry-After")
                .filter(text -> busy && text.matches("\\d{1,4}"))
                .map(text -> Duration.ofSeconds(Long.parseLong(text)));
    }

    HttpTransport transport() {
        return transport;
    }

    /**
     * Returns the response.
     *
     * @throws ClientException for an error status
     */
    HttpResponse.Full call(HttpRequest request) {
        HttpResponse.Full response = sendWithRetries(request);
        response.headers().all(WARNING).forEach(onWarning);
        response.headers()
                .first(STALE)
                .ifPresent(why -> onWarning.accept("this may be out of date, no master leads: " + why));
        if (response.status() < 400) {
            return response;
        }
        Json body = parseOrMissing(response);
        String message = body.get("message")
                .text(body.get("description")
                        .text(body.isMissing() ? response.text().strip() : body.toString()));
        throw ClientException.refused(
                response.status(),
                message.isEmpty()
                        ? request.method() + " " + request.path() + " got status " + response.status()
                        : message,
                body);
    }

    private static Json json(HttpResponse.Full response, String path) {
        if (response.body().length == 0) {
            return Json.MISSING;
        }
        try {
            return Json.parse(response.body());
        } catch (JsonException e) {
            throw notJson(path, e);
        }
    }

    private static ClientException notJson(String path, JsonException e) {
        return ClientException.malformed("the response to " + path + " is not JSON: " + e.getMessage(), e);
    }

    private static Json parseOrMissing(HttpResponse.Full response) {
        try {
            return Json.parse(response.body());
        } catch (JsonException e) {
            return Json.MISSING;
        }
    }

    private static String words(Throwable cause) {
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }
}
