package io.slipway.http;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shows temporary errors to browsers as a page that reloads itself; other clients get the original response. Temporary
 * errors are overload, a server that is starting, and a service that does not respond. Thread-safe.
 */
public final class TemporaryErrorPages implements HttpHandler {
    private static final Set<Integer> PASSING = Set.of(429, 502, 503, 504);
    private static final String BEGIN = "{\"message\":\"";
    private static final Pattern END = Pattern.compile("\"(,\"code\":\"[a-z-]+\")?}$");

    private static final HtmlPage PAGE = HtmlPage.load(TemporaryErrorPages.class, "temporary-error.html");

    private final HttpHandler handler;

    /** @param handler handles the requests */
    public TemporaryErrorPages(HttpHandler handler) {
        this.handler = handler;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return wantsPage(request.method(), request.headers())
                ? handler.handle(request)
                        .thenApply(answer -> answer instanceof HttpResponse.Full full ? shown(full) : answer)
                : handler.handle(request);
    }

    /** Whether a browser requests a page for its user. */
    public static boolean wantsPage(String method, Headers headers) {
        String accept = headers.first("Accept").orElse("");
        // Java's old HTTP client prefers text/html for every request; no browser sends its last element.
        return method.equals("GET") && accept.contains("text/html") && !accept.contains(" *; q=.2");
    }

    /** Converts the response to a page if it is a temporary error. */
    public static HttpResponse.Full shown(HttpResponse.Full answer) {
        String text = PASSING.contains(answer.status()) ? answer.text() : "";
        Matcher end = END.matcher(text);
        if (!text.startsWith(BEGIN) || !end.find(BEGIN.length())) {
            return answer;
        }
        String message = JsonText.unescaped(text.substring(BEGIN.length(), end.start()));
        HttpResponse.Full page = PAGE.response(answer.status(), Map.of("message", message));
        return new HttpResponse.Full(answer.status(), headers(answer.headers(), page.headers()), page.body());
    }

    private static Headers headers(Headers before, Headers page) {
        return Headers.gather(to -> {
            before.forEach((name, value) -> {
                if (!name.equalsIgnoreCase("Content-Type")) {
                    to.accept(name, value);
                }
            });
            page.forEach(to);
            to.accept("Cache-Control", "no-store");
        });
    }
}
