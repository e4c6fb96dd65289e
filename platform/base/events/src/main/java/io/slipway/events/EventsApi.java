package io.slipway.events;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Query;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.json.Json;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * {@code GET /system/events}: the event log. Without {@code since} it returns the latest {@code limit} events (default
 * 100, at most 1000), otherwise the first ones after that id. {@code kind} selects kinds, separated by commas. The
 * response is {@code {"events":[...],"next":<since of the next request>}}. Thread-safe.
 */
public final class EventsApi implements HttpHandler {
    /** What it serves. */
    public static final Component COMPONENT = Component.of("events", "/system/events")
            .serves("GET", "/system/events", Need.VIEW, "what the cluster decided")
            .followers("GET HEAD", "/system/events(/.*)?", Follower.READ)
            .shows("/system/events", Shows.OWN);

    private static final int LIMIT = 100;
    private static final int LIMIT_MAX = 1000;

    private final EventFile log;

    /** @param log the event log to serve */
    public EventsApi(EventFile log) {
        this.log = log;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            HttpResponse.Full refusal = HttpResponse.message(405, "the event log can only be read: GET");
            return CompletableFuture.completedStage(
                    new HttpResponse.Full(405, refusal.headers().with("Allow", "GET, HEAD"), refusal.body()));
        }
        if (!request.path().equals("/")) {
            return CompletableFuture.completedStage(
                    HttpResponse.message(404, "nothing is served here; the event log is at /system/events"));
        }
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
        return event -> !sight.isLimited()
                || sight.sees(event.path("for").asText()) // for which a task is preempted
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
        ObjectNode body = Json.object();
        ArrayNode array = body.putArray("events");
        events.forEach(array::add);
        long next = events.isEmpty()
                ? Math.max(0, since)
                : events.get(events.size() - 1).path("id").asLong();
        body.put("next", next);
        return new HttpResponse.Full(
                200, Headers.of("Content-Type", "application/json", "Cache-Control", "no-store"), Json.bytes(body));
    }
}
