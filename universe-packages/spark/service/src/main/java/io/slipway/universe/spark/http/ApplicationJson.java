package io.slipway.universe.spark.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.client.Spark;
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
import java.util.Optional;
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
    static Spark.Application of(ApplicationView view, boolean history) {
        ApplicationSpec spec = view.spec();
        boolean ended = !view.ended().isEmpty();
        return new Spark.Application(
                spec.id(),
                spec.name(),
                spec.user(),
                Optional.of(spec.submission()).filter(id -> !id.isEmpty()),
                view.version(),
                Instant.ofEpochMilli(view.startedMs()),
                ended ? Optional.of(Instant.ofEpochMilli(view.endedMs())) : Optional.empty(),
                ended ? view.ended() : view.waiting(),
                Optional.ofNullable(ui(view, history)),
                Optional.ofNullable(view.sharing().priority()),
                view.sharing().revocable(),
                view.allowedCores(),
                view.wanted().stream().mapToInt(Wanted::count).sum(),
                view.executors().stream().map(ApplicationJson::executor).toList());
    }

    private static Spark.Executor executor(Executor one) {
        return new Spark.Executor(
                one.id(),
                one.profile().id(),
                one.profile().cores(),
                one.profile().memoryMb(),
                one.state().name().toLowerCase(Locale.ROOT),
                one.released(),
                one.preempted(),
                one.host(),
                one.agent(),
                Instant.ofEpochMilli(one.sinceMs()),
                Optional.ofNullable(one.exitCode()),
                one.message());
    }
}
