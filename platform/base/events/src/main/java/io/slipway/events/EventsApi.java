package io.slipway.events;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Query;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.json.JsonCodec;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** {@code GET /system/events}: the event log. Thread-safe. */
public final class EventsApi implements HttpHandler {
    private static final Routes<EventsApi> ROUTES = Routes.of(Route.of(
                    "listClusterEvents", "GET", "/system/events", Need.VIEW, "Lists what the cluster decided.")
            .follower(Follower.READ)
            .shows(Shows.OWN)
            .query(
                    Parameter.whole("since", "The field next of the last answer. Without it, the latest events."),
                    Parameter.whole("limit", "At most so many: 100, up to 1000."),
                    Parameter.text("kind", "Only these kinds, separated by commas."))
            .returns(200, EventPage.class)
            .by((api, request, path) -> api.list(request)));

    /** What it serves. */
    public static final Component COMPONENT =
            Component.of("events", "/system/events").serves(ROUTES);

    private static final int LIMIT = 100;
    private static final int LIMIT_MAX = 1000;

    private final EventFile log;
    private final Router router = ROUTES.router(this);

    private record EventPage(List<JsonNode> events, long next) {}

    /** @param log the event log to serve */
    public EventsApi(EventFile log) {
        this.log = log;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    private CompletionStage<HttpResponse> list(HttpRequest request) {
        Query query = request.query();
        long since;
        long limit;
        try {
            since = number(query, "since", -1);
            limit = Math.min(LIMIT_MAX, number(query, "limit", LIMIT));
        } catch (NumberFormatException e) {
            return CompletableFuture.completedStage(
                    HttpResponse.message(400, "since and limit: expected whole numbers, 0 or more"));
        }
        Set<String> kinds = new java.util.HashSet<>(
                java.util.List.of(query.first("kind").orElse("").split(",")));
        Predicate<JsonNode> wanted =
                event -> kinds.contains("") || kinds.contains(event.path("kind").asText());
        return log.read(since, (int) limit, wanted.and(seenBy(Sight.of(request))))
                .thenApply(events -> answer(events, since));
    }

    /** Selects the events about workloads that the caller sees, and those about no workload. */
    public static Predicate<JsonNode> seenBy(Sight sight) {
        return event -> !sight.isLimited() || sees(sight.at(timeOf(event)), event);
    }

    private static Instant timeOf(JsonNode event) {
        try {
            return Instant.parse(event.path("time").asText());
        } catch (DateTimeParseException e) {
            return Instant.EPOCH;
        }
    }

    private static boolean sees(Sight sight, JsonNode event) {
        return sight.sees(event.path("for").asText()) // for which a task is preempted
                || event.propertyStream()
                        .allMatch(field ->
                                sees(sight, field.getKey(), field.getValue().asText()));
    }

    private static boolean sees(Sight sight, String field, String value) {
        return value.isEmpty()
                || switch (field) {
                    case "app", "apps", "service", "path", "team" ->
                        Stream.of(value.split("[, ]+")).allMatch(sight::sees);
                    case "job" -> sight.seesJob(value);
                    case "task" -> sight.seesTask(value);
                    default -> true;
                };
    }

    private static long number(Query query, String name, long otherwise) {
        String text = query.first(name).orElse("");
        if (text.isEmpty()) {
            return otherwise;
        }
        long number = Long.parseLong(text);
        if (number < 0) {
            throw new NumberFormatException(text);
        }
        return number;
    }

    private static HttpResponse answer(List<JsonNode> events, long since) {
        long next = events.isEmpty()
                ? Math.max(0, since)
                : events.get(events.size() - 1).path("id").asLong();
        return new HttpResponse.Full(
                200,
                Headers.of("Content-Type", "application/json", "Cache-Control", "no-store"),
                JsonCodec.PLAIN.bytes(new EventPage(events, next)));
    }
}
