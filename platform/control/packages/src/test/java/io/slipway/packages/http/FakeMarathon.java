package io.slipway.packages.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Keeps apps and groups, or answers as told once. */
final class FakeMarathon implements HttpHandler {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    final List<HttpRequest> asked = new ArrayList<>();
    final Map<String, ObjectNode> apps = new TreeMap<>();
    /** The apps whose data was deleted with them. */
    final List<String> wiped = new ArrayList<>();

    HttpResponse next;

    /** The apps of a deployment that does not end. */
    List<String> deploying = List.of();

    @Override
    public synchronized CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        asked.add(request);
        HttpResponse told = next;
        next = null;
        return CompletableFuture.completedFuture(told == null ? answer(request) : told);
    }

    /** What the package manager asks in its own name: not remembered, and never answered as told. */
    synchronized CompletionStage<? extends HttpResponse> inItsOwnName(HttpRequest request) {
        return CompletableFuture.completedFuture(answer(request));
    }

    synchronized HttpRequest lastAsked() {
        return asked.get(asked.size() - 1);
    }

    private HttpResponse answer(HttpRequest request) {
        if (request.path().equals("/v2/deployments")) {
            return HttpResponse.json(
                    200,
                    MAPPER.valueToTree(List.of(Map.of("id", "d-0", "affectedApps", deploying)))
                            .toString());
        }
        if (request.method().equals("PUT")
                && !deploying.isEmpty()
                && !request.query().flag("force", false)) {
            return HttpResponse.json(409, "{\"message\":\"App is locked by one or more deployments.\"}");
        }
        if (request.query().flag("dryRun", false)) {
            return HttpResponse.json(200, "{}");
        }
        return switch (request.method()) {
            case "GET" -> list(request);
            case "POST" -> create(json(request), request.path().equals("/v2/groups"));
            case "PUT" -> {
                if (!json(request).has("id") && request.path().startsWith("/v2/apps/")) {
                    apps.get(request.path().substring("/v2/apps".length())).setAll(json(request));
                    yield HttpResponse.json(200, "{\"version\":\"v\",\"deploymentId\":\"d-1\"}");
                }
                create(json(request), request.path().startsWith("/v2/groups"));
                yield HttpResponse.json(200, "{\"version\":\"v\",\"deploymentId\":\"d-1\"}");
            }
            default -> delete(request);
        };
    }

    private HttpResponse list(HttpRequest request) {
        if (request.path().equals("/v2/pods")) {
            return HttpResponse.json(200, "[]");
        }
        if (request.path().startsWith("/v2/groups")) {
            ObjectNode group = JsonNodeFactory.instance.objectNode();
            String prefix = request.path().substring("/v2/groups".length()) + "/";
            apps.keySet().stream().filter(id -> id.startsWith(prefix)).forEach(group.putArray("apps")::add);
            return HttpResponse.json(200, group.toString());
        }
        if (request.path().length() > "/v2/apps".length()) {
            ObjectNode app = apps.get(request.path().substring("/v2/apps".length()));
            return app == null
                    ? HttpResponse.json(404, "{\"message\":\"no such app\"}")
                    : HttpResponse.json(
                            200,
                            JsonNodeFactory.instance
                                    .objectNode()
                                    .set("app", app)
                                    .toString());
        }
        String label = request.query().first("label").orElse("");
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        apps.values().stream()
                .filter(app -> label.isEmpty() || app.path("labels").has(label))
                .forEach(list::add);
        return HttpResponse.json(
                200, JsonNodeFactory.instance.objectNode().set("apps", list).toString());
    }

    private HttpResponse create(ObjectNode body, boolean group) {
        String id = absolute("", body.path("id").asText());
        if (group) {
            for (JsonNode app : body.path("apps")) {
                put(absolute(id, app.path("id").asText()), (ObjectNode) app);
            }
            return HttpResponse.json(201, "{\"version\":\"v\",\"deploymentId\":\"d-1\"}");
        }
        put(id, body);
        return HttpResponse.json(201, body.toString());
    }

    private void put(String id, ObjectNode app) {
        app.put("id", id);
        apps.put(id, app);
    }

    private HttpResponse delete(HttpRequest request) {
        String id = request.path().replaceFirst("/v2/(apps|groups)", "");
        request.query().first("wipe").filter("true"::equals).ifPresent(wipe -> wiped.add(id));
        boolean any = apps.keySet().removeIf(app -> app.equals(id) || app.startsWith(id + "/"));
        return any
                ? HttpResponse.json(200, "{\"version\":\"v\",\"deploymentId\":\"d-2\"}")
                : HttpResponse.json(404, "{\"message\":\"App '" + id + "' does not exist\"}");
    }

    private static String absolute(String parent, String id) {
        return id.startsWith("/") ? id : parent + "/" + id;
    }

    static ObjectNode json(HttpRequest request) {
        try {
            return (ObjectNode) MAPPER.readTree(request.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
