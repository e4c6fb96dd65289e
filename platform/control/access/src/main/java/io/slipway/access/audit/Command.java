package io.slipway.access.audit;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.access.permissions.Owners;
import io.slipway.http.HttpRequest;
import io.slipway.http.paths.PathSegments;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.marathonapi.PathId;
import io.slipway.mesoswire.Format;
import io.slipway.mesoswire.MessageType;
import io.slipway.mesoswire.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A command that a request runs in a task. Its arguments are left out, because they can be passwords.
 *
 * @param target the app or job of the task; else the id of the task or of its container
 * @param user empty for that of the task
 */
record Command(String target, String program, String user) {
    /** Empty for other requests. */
    static Optional<Command> of(HttpRequest request) {
        List<String> segments = PathSegments.of(request.path());
        if (segments.size() < 3 || !segments.get(0).equals("agent")) {
            return Optional.empty();
        }
        if (!segments.get(2).startsWith("exec")) {
            return segments.get(segments.size() - 1).equals("v1") ? nested(request) : Optional.empty();
        }
        String task = request.query().first("task").orElse("");
        PathId app = Owners.ofTask(task);
        JsonNode body = segments.size() == 3 ? body(() -> Format.object(request.body())) : Json.object();
        return Optional.of(new Command(
                app.isRoot() ? task : app.toString(),
                body.at("/command/0").asText(),
                body.path("user").asText()));
    }

    /** That of {@code dcos task exec}. */
    private static Optional<Command> nested(HttpRequest request) {
        JsonNode launch =
                body(() -> Format.body(request, MessageType.AGENT_CALL)).path("launch_nested_container_session");
        String program = launch.at("/command/shell").asBoolean(true)
                ? "/bin/sh"
                : launch.at("/command/value").asText();
        return launch.isMissingNode()
                ? Optional.empty()
                : Optional.of(new Command(
                        "container " + launch.at("/container_id/parent/value").asText(),
                        program,
                        launch.at("/command/user").asText()));
    }

    private static JsonNode body(Supplier<JsonNode> read) {
        try {
            return read.get();
        } catch (Refusal | JsonException unreadable) {
            return Json.object();
        }
    }
}
