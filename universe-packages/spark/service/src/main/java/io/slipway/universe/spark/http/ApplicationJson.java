package io.slipway.universe.spark.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.universe.spark.application.ApplicationSpec;
import io.slipway.universe.spark.application.ApplicationView;
import io.slipway.universe.spark.application.Claim;
import io.slipway.universe.spark.application.Executor;
import io.slipway.universe.spark.application.Profile;
import io.slipway.universe.spark.application.Wanted;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Applications as JSON. Their variables and Java options are never shown: they may contain passwords. */
final class ApplicationJson {
    private ApplicationJson() {}

    /** @throws IllegalArgumentException naming the wrong field */
    static ApplicationSpec spec(String id, JsonNode json) {
        check(
                id.matches("[A-Za-z0-9][A-Za-z0-9_-]{0,99}"),
                "the application id '" + id + "' is invalid, expected up to 100 letters, digits, - and _");
        String driver = json.path("driver").asText("");
        check(
                driver.matches("spark://\\S+@\\S+:\\d{1,5}"),
                "driver is '" + driver
                        + "', expected the address at which executors register, such as"
                        + " spark://CoarseGrainedScheduler@host:port");
        String ui = json.path("ui").asText("");
        check(
                ui.isEmpty() || ui.matches("https?://[^/\\s?#]+/?"),
                "ui is '" + ui + "', expected the address of a web server such as http://host:4040");
        check(json.path("maxCores").asInt(0) >= 0, "maxCores is " + json.path("maxCores") + ", expected 0 or more");
        return new ApplicationSpec(
                id,
                json.path("name").asText(id),
                json.path("user").asText(""),
                driver,
                ui,
                json.path("submission").asText(""),
                json.path("maxCores").asInt(0),
                Math.max(0, json.path("lastExecutor").asInt(0)),
                texts(json.path("javaOptions")),
                map(json.path("environment")),
                map(json.path("attributes")),
                Claim.of(map(json.path("settings"))));
    }

    private static void check(boolean ok, String message) {
        if (!ok) {
            throw new IllegalArgumentException(message);
        }
    }

    /** @throws IllegalArgumentException for an impossible size or number */
    static List<Wanted> wanted(JsonNode json) {
        List<Wanted> wanted = new ArrayList<>();
        for (JsonNode one : json) {

            wanted.add(new Wanted(
                    new Profile(
                            one.path("profile").asInt(),
                            one.path("cores").asInt(),
                            one.path("heapMb").asInt(),
                            one.path("memoryMb").asInt()),
                    one.path("count").asInt()));
        }
        return wanted;
    }

    static List<String> texts(JsonNode json) {
        List<String> texts = new ArrayList<>();
        json.forEach(one -> texts.add(one.asText()));
        return texts;
    }

    static Map<String, String> map(JsonNode json) {
        Map<String, String> map = new LinkedHashMap<>();
        json.properties().forEach(one -> map.put(one.getKey(), one.getValue().asText()));
        return map;
    }

    /** Where the UI of an application is below the service; null if it has none. */
    private static @Nullable String ui(ApplicationView view, boolean history) {
        ApplicationSpec spec = view.spec();
        if (view.ended().isEmpty()) {
            return spec.ui().isEmpty() ? null : UiRelay.path(spec.id()).substring(1) + "/";
        }
        // Drivers that the service runs write event logs.
        return history && !spec.submission().isEmpty()
                ? UiRelay.pastPath(spec.id()).substring(1)
                : null;
    }

    /** @param history whether there is a history server */
    static ObjectNode of(ApplicationView view, boolean history) {
        ApplicationSpec spec = view.spec();
        ObjectNode json = Json.object();
        json.put("id", spec.id());
        json.put("name", spec.name());
        json.put("user", spec.user());
        json.put("submission", spec.submission().isEmpty() ? null : spec.submission());
        json.put("version", view.version());
        json.put("started", Instant.ofEpochMilli(view.startedMs()).toString());
        json.put(
                "ended",
                view.ended().isEmpty()
                        ? null
                        : Instant.ofEpochMilli(view.endedMs()).toString());
        json.put("reason", view.ended().isEmpty() ? view.waiting() : view.ended());
        json.put("ui", ui(view, history));
        json.put("priority", view.sharing().priority());
        json.put("revocable", view.sharing().revocable());
        json.put("allowedCores", view.allowedCores());
        json.put("wanted", view.wanted().stream().mapToInt(Wanted::count).sum());
        ArrayNode executors = json.putArray("executors");
        view.executors().forEach(executor -> executors.add(executor(executor)));
        return json;
    }

    private static ObjectNode executor(Executor executor) {
        ObjectNode json = Json.object();
        json.put("id", executor.id());
        json.put("profile", executor.profile().id());
        json.put("cores", executor.profile().cores());
        json.put("memoryMb", executor.profile().memoryMb());
        json.put("state", executor.state().name().toLowerCase(Locale.ROOT));
        json.put("released", executor.released());
        json.put("preempted", executor.preempted());
        json.put("host", executor.host());
        json.put("agent", executor.agent());
        json.put("since", Instant.ofEpochMilli(executor.sinceMs()).toString());
        json.put("exitCode", executor.exitCode());
        json.put("message", executor.message());
        return json;
    }
}
