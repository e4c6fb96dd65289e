package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.marathonapi.AutoscaleJson;
import java.util.List;

/**
 * Response fields that Marathon does not have. marathon-python fails on them; it is recognised by the HTTP library that
 * it uses. Other programs with that library get the fields with {@code X-Slipway-Fields: all}, all other clients
 * always.
 */
final class SlipwayFields {
    private static final String ASKED = "X-Slipway-Fields";
    private static final List<String> FIELDS = List.of(
            "instanceIndex",
            "configVersion",
            "reasonsInWords",
            "statusMessage",
            "lastFailures",
            "instancePaused",
            "unreachableSince",
            "lacks");

    private SlipwayFields() {}

    /** Builds a response, without these fields if the client cannot parse them. */
    static HttpResponse.Full json(HttpRequest request, int status, JsonNode body) {
        if (!wanted(request)) {
            for (String field : FIELDS) {
                for (JsonNode holder : body.findParents(field)) {
                    ((ObjectNode) holder).remove(field);
                }
            }
            for (JsonNode holder : body.findParents(AutoscaleJson.FIELD)) {
                if (holder.path(AutoscaleJson.FIELD).has("max")) { // not a label or a variable with this name
                    ((ObjectNode) holder).remove(AutoscaleJson.FIELD);
                }
            }
        }
        return Answers.json(status, body);
    }

    private static boolean wanted(HttpRequest request) {
        String program = request.headers().first("User-Agent").orElse("");
        return !program.startsWith("python-requests/")
                || request.headers().first(ASKED).filter("all"::equals).isPresent();
    }
}
