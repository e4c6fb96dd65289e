package io.slipway.http;

import io.slipway.runtime.id.Ids;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each request an id in {@code X-Request-Id}: the client's own if it is valid, else a new one. The id is passed
 * on with the request and returned with the response. It is logged with every user request that changes something; the
 * frequent messages between programs are only logged at DEBUG. Thread-safe.
 */
public final class RequestIds implements HttpHandler {
    /** The name of the header field. */
    public static final String FIELD = "X-Request-Id";

    private static final Logger LOG = LoggerFactory.getLogger(RequestIds.class);
    private static final Pattern FIT = Pattern.compile("[A-Za-z0-9._:/+=-]{1,128}");
    private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");

    private final HttpHandler handler;
    private final Ids ids;
    private final Predicate<HttpRequest> protocol;

    /**
     * @param ids creates new ids
     * @param protocol whether a request is a message between programs
     */
    public RequestIds(HttpHandler handler, Ids ids, Predicate<HttpRequest> protocol) {
        this.handler = handler;
        this.ids = ids;
        this.protocol = protocol;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        String id = request.headers()
                .first(FIELD)
                .filter(given -> FIT.matcher(given).matches())
                .orElseGet(() -> ids.hex(8));
        HttpRequest known = request.withHeaders(with(request.headers(), id));
        return handler.handle(known).thenApply(answer -> {
            if (READING.contains(request.method()) || protocol.test(request)) {
                LOG.debug("{} {} {} [{}]", request.method(), request.path(), answer.status(), id);
            } else {
                LOG.info("{} {} {} [{}]", request.method(), request.path(), answer.status(), id);
            }
            return answer.withHeaders(with(answer.headers(), id));
        });
    }

    /** The response of another server may already have the field. */
    private static Headers with(Headers headers, String id) {
        return Headers.gather(to -> {
            headers.forEach((name, value) -> {
                if (!name.toLowerCase(Locale.ROOT).equals("x-request-id")) {
                    to.accept(name, value);
                }
            });
            to.accept(FIELD, id);
        });
    }
}
