package io.slipway.universe.spark.http;

import io.slipway.http.DoorProof;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Servers;
import io.slipway.universe.spark.application.ApplicationView;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Passes requests for {@code /ui/APPLICATION/...} to the web UI of the application's driver, while it runs. The history
 * server is at {@code /ui/past/}: scripts in its pages search their address for the first {@code history}.
 */
final class UiRelay implements HttpHandler {
    static final String PREFIX = "/ui/";

    private static final String HISTORY = "history";
    private static final String PAST = "past";

    /** Spark puts the value in front of all its links. */
    private static final String CONTEXT = "X-Forwarded-Context";

    private static final Pattern LOCATION = Pattern.compile("(?:https?://[^/]+)?(/.*)?");

    private final SparkAccess spark;

    UiRelay(SparkAccess spark) {
        this.spark = spark;
    }

    /** The path of an application's UI. */
    static String path(String application) {
        return PREFIX + (application.equals(HISTORY) ? PAST : application);
    }

    /** The path of an ended application in the history server. */
    static String pastPath(String application) {
        return PREFIX + PAST + "/history/" + application + "/jobs/";
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        String place = request.path().substring(PREFIX.length()).replaceFirst("/.*", "");
        String id = place.equals(PAST) ? HISTORY : place;
        return spark.applications()
                .thenApply(all -> all.stream()
                        .filter(view -> view.spec().id().equals(id))
                        .findFirst()
                        .map(view -> relay(request, view))
                        .orElseGet(() -> HttpResponse.message(404, "there is no application '" + id + "'")));
    }

    private static HttpResponse relay(HttpRequest request, ApplicationView view) {
        if (view.spec().ui().isEmpty() || !view.ended().isEmpty()) {
            return HttpResponse.message(
                    404,
                    view.ended().isEmpty()
                            ? "the driver has no web UI; see spark.ui.enabled"
                            : "the application has ended, and its UI with it: " + view.ended());
        }
        String prefix = request.headers().first("X-Forwarded-Prefix").orElse("")
                + path(view.spec().id());
        Headers headers = Headers.gather(to -> {
            request.headers().forEach((name, value) -> {
                if (!name.equalsIgnoreCase(CONTEXT) && !name.equalsIgnoreCase(DoorProof.FIELD)) {
                    to.accept(name, value);
                }
            });
            to.accept(CONTEXT, prefix);
        });
        return new HttpResponse.Relay(
                Headers.NONE,
                Servers.only(URI.create(view.spec().ui())),
                2,
                headers,
                (name, value) -> Optional.of(name.equalsIgnoreCase("Location") ? location(prefix, value) : value));
    }

    static String location(String prefix, String value) {
        Matcher address = LOCATION.matcher(value);
        if (!address.matches()) {
            return value;
        }
        String path = address.group(1) == null ? "/" : address.group(1);
        return path.startsWith(prefix + "/") ? path : prefix + path;
    }
}
