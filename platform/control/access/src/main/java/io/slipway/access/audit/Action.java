package io.slipway.access.audit;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.paths.PathSegments;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.mesoswire.Format;
import io.slipway.mesoswire.MessageType;
import io.slipway.mesoswire.Refusal;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a request does where only its body says that, such as {@code members=(name=ann role=owner)}. Only values that
 * cannot be secret are written. Pure.
 */
final class Action {
    private static final Pattern OPERATOR = Pattern.compile("/mesos(/master)?/api/v1");
    private static final Pattern PUBLIC = Pattern.compile("/mesos(/master)?/(quota|maintenance/schedule|machine/\\w+)"
            + "|/slipway/v1/(teams|alerts/silences)/.+|/system/v1/policies(/.+)?");
    private static final Pattern PARTLY_PUBLIC =
            Pattern.compile("/acs/api/v1/(users/.+|tokens)|/slipway/v1/alerts/receivers/.+"
                    + "|/package/(un)?install|/cosmos/service/update");
    private static final Pattern PUBLIC_FIELD =
            Pattern.compile("role|path|grants|uid|name|teams|fallback|severity|packageName|packageVersion|appId");
    private static final Pattern WORKLOAD = Pattern.compile("(/marathon|/service/marathon)?/v2/(apps|pods|groups)/.+");
    private static final Pattern WORKLOAD_FIELD = Pattern.compile("instances|scaleBy|version");
    private static final int VALUE_MAX = 100;
    private static final int LENGTH_MAX = 2000;

    private Action() {}

    /** Empty for other requests, and for a body that cannot be read. */
    static String of(HttpRequest request) {
        boolean dryRun =
                request.query().first("dryRun").filter("true"::equalsIgnoreCase).isPresent();
        return ((dryRun ? "dry run " : "") + ofBody(request)).strip();
    }

    private static String ofBody(HttpRequest request) {
        String path = "/" + String.join("/", PathSegments.of(request.path()));
        try {
            if (OPERATOR.matcher(path).matches()) {
                JsonNode call = Format.body(request, MessageType.MASTER_CALL);
                String type = call.path("type").asText();
                return cut((type + " " + text(call.path(type.toLowerCase(Locale.ROOT)))).strip(), LENGTH_MAX);
            }
            if (WORKLOAD.matcher(path).matches() && request.method().matches("PUT|PATCH")) {
                return cut(fields(Json.parse(request.body()), WORKLOAD_FIELD.asMatchPredicate()), LENGTH_MAX);
            }
            if (PUBLIC.matcher(path).matches()) {
                return cut(text(Json.parse(request.body())), LENGTH_MAX);
            }
            return PARTLY_PUBLIC.matcher(path).matches()
                    ? cut(fields(Json.parse(request.body()), PUBLIC_FIELD.asMatchPredicate()), LENGTH_MAX)
                    : "";
        } catch (Refusal | JsonException unreadable) {
            return "";
        }
    }

    private static String fields(JsonNode object, Predicate<String> withValue) {
        return object.propertyStream()
                .map(field -> withValue.test(field.getKey())
                        ? field(field.getKey(), field.getValue())
                        : named(field.getKey()))
                .filter(field -> !field.isEmpty())
                .collect(Collectors.joining(" "));
    }

    private static String named(String field) {
        return field.equals("password") || field.equals("public_key") ? "credentials" : field;
    }

    private static String field(String name, JsonNode json) {
        JsonNode value = json.size() == 1 && json.has("value") ? json.get("value") : json; // as Mesos wraps them
        String text = text(value);
        return !value.isContainerNode() ? name + "=" + text : text.isEmpty() ? "" : name + "=(" + text + ")";
    }

    private static String text(JsonNode json) {
        if (json.isArray()) {
            return json.valueStream().map(Action::text).collect(Collectors.joining(", "));
        }
        return json.isObject() ? fields(json, name -> true) : cut(json.asText(), VALUE_MAX);
    }

    static String cut(String text, int length) {
        return text.length() <= length ? text : text.substring(0, length) + "...";
    }
}
