package io.slipway.overview.rows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The events that say who has requested a deployment or a release. Lists show that in the event of its start. */
public final class WhoDeployed {
    private static final Set<String> STARTS = Set.of("deployment-started", "release-deploying");

    private WhoDeployed() {}

    /** Whether the event is one of them. */
    public static boolean isRequest(JsonNode event) {
        return event.path("kind").asText().equals("requested");
    }

    /** Selects the requests for the starts among these events. */
    public static Predicate<JsonNode> forAnyOf(List<JsonNode> events) {
        Set<String> ids = events.stream()
                .filter(WhoDeployed::isStart)
                .map(WhoDeployed::subject)
                .collect(Collectors.toSet());
        return event -> isRequest(event) && ids.contains(subject(event));
    }

    /** The events, with {@code who} in each start that has a request. */
    public static List<JsonNode> join(List<JsonNode> events, List<JsonNode> requests) {
        Map<String, String> users = new HashMap<>();
        requests.forEach(request ->
                users.putIfAbsent(subject(request), request.path("who").asText()));
        return events.stream()
                .map(event -> isStart(event) && users.containsKey(subject(event))
                        ? event.<ObjectNode>deepCopy().put("who", users.get(subject(event)))
                        : event)
                .toList();
    }

    private static boolean isStart(JsonNode event) {
        return STARTS.contains(event.path("kind").asText());
    }

    private static String subject(JsonNode event) {
        return event.path(event.has("release") ? "release" : "deployment").asText();
    }
}
