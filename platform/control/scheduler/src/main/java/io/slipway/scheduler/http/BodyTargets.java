package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.ParsedBody;
import io.slipway.http.PathParameters;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.TaskOwner;
import java.util.List;
import java.util.stream.Stream;

/** Finds the ids in the bodies of requests. A missing id counts as the root, because anything may change. */
final class BodyTargets {
    private BodyTargets() {}

    /** An app or a pod, or a list of them. */
    static List<String> definitions(HttpRequest request, PathParameters path) {
        JsonNode body = body(request);
        return body.isArray()
                ? ids(body, PathId.ROOT).toList()
                : List.of(id(body, PathId.ROOT).toString());
    }

    static List<String> release(HttpRequest request, PathParameters path) {
        return orRoot(ids(body(request).path("apps"), PathId.ROOT).toList());
    }

    static List<String> tasks(HttpRequest request, PathParameters path) {
        return orRoot(body(request)
                .path("ids")
                .valueStream()
                .map(task -> PathId.absolute(TaskOwner.pathOf(task.asText())).toString())
                .toList());
    }

    /** A group and everything in it, because ids inside a group can be absolute. */
    static List<String> group(HttpRequest request, PathParameters path) {
        JsonNode body = body(request);
        PathId inPath = new Call(request, path).id();
        boolean inBody = (request.method().equals("POST") || inPath.isRoot()) && body.has("id");
        return members(body, inBody ? id(body, inPath) : inPath).toList();
    }

    private static Stream<String> members(JsonNode group, PathId id) {
        return Stream.concat(
                Stream.concat(Stream.of(id.toString()), ids(group.path("apps"), id)),
                group.path("groups").valueStream().flatMap(child -> members(child, id(child, id))));
    }

    private static Stream<String> ids(JsonNode list, PathId base) {
        return list.valueStream().map(one -> id(one, base).toString());
    }

    private static PathId id(JsonNode holder, PathId base) {
        JsonNode id = holder.path("id");
        return id.isTextual() ? PathId.parse(id.textValue()).resolve(base) : PathId.ROOT;
    }

    private static List<String> orRoot(List<String> ids) {
        return ids.isEmpty() ? List.of("/") : ids;
    }

    private static JsonNode body(HttpRequest request) {
        return ParsedBody.peek(request, AppRequests.Parsed.class, AppRequests.Parsed::of)
                .json();
    }
}
