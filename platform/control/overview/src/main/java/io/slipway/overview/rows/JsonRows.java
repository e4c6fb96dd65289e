package io.slipway.overview.rows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.mesosapi.TaskId;
import io.slipway.overview.list.Row;
import io.slipway.scheduler.instance.InstanceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rows from the JSON of other APIs. A row has all fields of its object; texts and numbers can be sorted by. */
public final class JsonRows {
    private static final int SERVICES_MAX = 10;

    private JsonRows() {}

    /** @param id the fields that together identify an object; none for its place in the array */
    public static List<Row> of(Iterable<JsonNode> objects, String... id) {
        List<Row> rows = new ArrayList<>();
        for (JsonNode object : objects) {
            String key = id.length == 0
                    ? String.format(Locale.ROOT, "%06d", rows.size())
                    : Stream.of(id).map(field -> object.path(field).asText()).collect(Collectors.joining("/"));
            rows.add(row(key, "", object));
        }
        return rows;
    }

    private static Row row(String id, String status, JsonNode object) {
        Map<String, Object> columns = new HashMap<>();
        object.properties().forEach(field -> {
            if (field.getValue().isNumber()) {
                columns.put(field.getKey(), field.getValue().numberValue());
            } else if (field.getValue().isTextual()) {
                columns.put(field.getKey(), field.getValue().textValue());
            }
        });
        StringBuilder text = new StringBuilder();
        appendValues(object, text);
        return new Row(id, status, text.toString(), columns, json -> json.setAll((ObjectNode) object));
    }

    private static void appendValues(JsonNode json, StringBuilder text) {
        text.append(json.asText()).append(' ');
        json.forEach(part -> appendValues(part, text));
    }

    /** Events, whose status is their kind. Events of a task also name its service. */
    public static List<Row> events(List<JsonNode> events) {
        return events.stream()
                .map(event -> {
                    ObjectNode copy = event.deepCopy();
                    copy.put("number", event.path("id").asLong());
                    shorten(copy);
                    serviceOfTask(event).ifPresent(service -> copy.put("app", service));
                    return row(event.path("id").asText(), event.path("kind").asText(), copy);
                })
                .toList();
    }

    /** A deployment can have thousands of apps. */
    private static void shorten(ObjectNode event) {
        List<String> apps = List.of(event.path("apps").asText().split("[, ]+"));
        if (apps.size() > SERVICES_MAX) {
            event.put("apps", String.join(",", apps.subList(0, SERVICES_MAX))).put("appCount", apps.size());
        }
    }

    private static Optional<String> serviceOfTask(JsonNode event) {
        String task = event.path("task").asText();
        return task.isEmpty()
                ? Optional.empty()
                : InstanceId.ofTask(new TaskId(task))
                        .map(found -> found.instance().app().toString());
    }

    /** Whether an event is about the service, job or agent with this id. */
    public static boolean isAbout(JsonNode event, String id) {
        return Stream.of("app", "service", "job", "agent", "for")
                        .anyMatch(field -> event.path(field).asText().equals(id))
                || List.of(event.path("apps").asText().split("[, ]+")).contains(id)
                || serviceOfTask(event).filter(id::equals).isPresent();
    }

    /** Each unit on each node, from the report of the health API. */
    public static List<Row> health(JsonNode report) {
        List<Row> rows = new ArrayList<>();
        for (JsonNode unit : report.path("Units")) {
            String name = unit.path("UnitName").asText();
            for (JsonNode node : unit.path("Nodes")) {
                boolean healthy = node.path("Health").asInt() == 0;
                ObjectNode json = Json.object()
                        .put("name", unit.path("PrettyName").asText())
                        .put("host", node.path("Host").asText())
                        .put("agent", node.path("MesosID").asText())
                        .put("severity", healthy ? 0 : 1)
                        .put("output", node.path("Output").path(name).asText());
                rows.add(row(node.path("Host").asText() + "/" + name, healthy ? "healthy" : "unhealthy", json));
            }
        }
        return rows;
    }

    /** The names of secrets, each with its versions and the first services and jobs that use it. */
    public static List<Row> secrets(JsonNode secrets) {
        List<Row> rows = new ArrayList<>();
        for (JsonNode secret : secrets) {
            JsonNode users = secret.path("users");
            List<String> services = userIds(users, false);
            List<String> jobs = userIds(users, true);
            int outdated = users.valueStream()
                    .mapToInt(user -> user.path("outdated").asInt())
                    .sum();
            rows.add(new Row(
                    secret.path("path").asText(),
                    users.isEmpty() ? "unused" : "used",
                    String.join(" ", users.findValuesAsText("id")),
                    Map.of("serviceCount", services.size(), "userCount", users.size(), "outdated", outdated),
                    json -> {
                        json.set(
                                "services",
                                Json.texts(services.stream().limit(SERVICES_MAX).toList()));
                        json.set(
                                "jobs",
                                Json.texts(jobs.stream().limit(SERVICES_MAX).toList()));
                        json.set("versions", secret.path("versions"));
                        json.put("version", secret.path("version").asText());
                    }));
        }
        return rows;
    }

    private static List<String> userIds(JsonNode users, boolean jobs) {
        return users.valueStream()
                .filter(user -> user.path("kind").asText().equals("job") == jobs)
                .map(user -> user.path("id").asText())
                .filter(id -> !id.isEmpty())
                .toList();
    }
}
