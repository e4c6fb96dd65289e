package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The status of a connector of Kafka Connect.
 *
 * @param json as its REST API has it
 */
public record Connector(Json json) {

    /** Its name. */
    public String name() {
        return json.get("name").text("");
    }

    /** {@code source} or {@code sink}. */
    public String type() {
        return json.get("type").text("");
    }

    /** Such as {@code RUNNING} or {@code PAUSED}. Also {@code FAILED} or {@code RETRYING} if only a task is. */
    public String state() {
        return failed().map(part -> part.get("state").text(""))
                .sorted()
                .findFirst()
                .orElse(json.at("connector", "state").text("UNASSIGNED"));
    }

    /** The states of its tasks. */
    public List<String> tasks() {
        return json.get("tasks").items().stream()
                .map(task -> task.get("state").text(""))
                .toList();
    }

    /** Whether it or one of its tasks has failed, even if that tries again. */
    public boolean hasFailed() {
        return failed().findAny().isPresent();
    }

    /** Why it makes no progress although it has not failed; empty if it does. */
    public Optional<String> stall() {
        return hasFailed()
                ? Optional.empty()
                : json.get("tasks").items().stream()
                        .flatMap(task -> task.get("stalled").text().stream())
                        .findFirst();
    }

    /** The messages in the stack traces of what has failed, without the frames. */
    public List<String> causes() {
        return failed().flatMap(part -> part.get("trace").text("").lines())
                .filter(line -> !line.isBlank() && !line.startsWith("\t"))
                .map(line -> line.replaceFirst("^(Caused by: )?([a-z0-9]+\\.)+(?=[A-Z])", ""))
                .distinct()
                .toList();
    }

    private Stream<Json> failed() {
        return Stream.concat(Stream.of(json.get("connector")), json.get("tasks").items().stream())
                .filter(part -> part.get("state").text("").matches("FAILED|RETRYING"));
    }
}
