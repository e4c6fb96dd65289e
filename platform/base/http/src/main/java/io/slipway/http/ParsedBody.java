package io.slipway.http;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lets permissions, the audit log and the handler share one parsed form of a request's body. Thread-safe. */
public final class ParsedBody {
    private final AtomicReference<@Nullable Object> value = new AtomicReference<>();

    private ParsedBody() {}

    /** Returns the request with room for its parsed body. Without that, each reader parses it. */
    public static HttpRequest shared(HttpRequest request) {
        return request.body().length == 0 || request.attached(ParsedBody.class).isPresent()
                ? request
                : request.with(ParsedBody.class, new ParsedBody());
    }

    /** Returns the parsed body and keeps it for the next reader, so the caller must not change it. */
    public static <T> T peek(HttpRequest request, Class<T> type, Function<byte[], T> parser) {
        T parsed = take(request, type, parser);
        request.attached(ParsedBody.class).ifPresent(body -> body.value.set(parsed));
        return parsed;
    }

    /** Returns the parsed body to the handler, which may change it. If the request is repeated, it is parsed again. */
    public static <T> T take(HttpRequest request, Class<T> type, Function<byte[], T> parser) {
        return request.attached(ParsedBody.class)
                .map(body -> body.value.getAndSet(null))
                .filter(type::isInstance)
                .map(type::cast)
                .orElseGet(() -> parser.apply(request.body()));
    }
}
