package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.container.CommandOutcome;
import io.slipway.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;

/** Runs commands inside a container. Blocks. */
record ContainerExec(Engine engine, Started container) {
    private static final int REPORTED_CHARACTERS = 500;

    /** @throws EngineException if the engine does not answer, which says nothing about the task */
    CommandOutcome run(String command, Duration timeout) throws EngineException {
        try {
            ObjectNode request = Json.object().put("AttachStdout", true).put("AttachStderr", true);
            request.set("Cmd", Json.texts(List.of("/bin/sh", "-c", command)));
            String exec = "/exec/"
                    + engine.send(Engine.Call.post("/containers/" + container.id() + "/exec", request))
                            .path("Id")
                            .asText();
            return await(exec, timeout);
        } catch (EngineException e) {
            if (e.isUnanswered()) {
                throw e;
            }
            return new CommandOutcome(null, String.valueOf(e.getMessage()));
        }
    }

    private CommandOutcome await(String exec, Duration timeout) throws EngineException {
        Engine.Call start = Engine.Call.post(exec + "/start", Json.object().put("Detach", false));
        try {
            String printed = engine.within(timeout, start, ContainerExec::tail);
            JsonNode ended = engine.get(exec + "/json");
            if (ended.path("Running").asBoolean()) { // the stream broke, or the command has closed its output
                kill(ended);
                return new CommandOutcome(null, "did not end with its output: " + printed);
            }
            return new CommandOutcome(ended.path("ExitCode").asInt(), printed);
        } catch (EngineException e) {
            if (!(e.getCause() instanceof TimeoutException)) {
                throw e;
            }
            kill(engine.get(exec + "/json"));
            return new CommandOutcome(null, "did not end within " + timeout.toMillis() + " ms");
        }
    }

    /** Engines have no request for it. */
    private void kill(JsonNode exec) {
        container.process(exec.path("Pid").asLong()).ifPresent(process -> {
            List<ProcessHandle> below = process.descendants().toList();
            process.destroyForcibly();
            below.forEach(ProcessHandle::destroyForcibly);
        });
    }

    private static String tail(InputStream body) throws IOException {
        Frames frames = new Frames(body, false);
        StringBuilder printed = new StringBuilder();
        for (Frames.Frame frame = frames.next(); frame != null; frame = frames.next()) {
            printed.append(new String(frame.bytes(), StandardCharsets.UTF_8));
            printed.delete(0, Math.max(0, printed.length() - REPORTED_CHARACTERS));
        }
        return printed.toString().strip();
    }
}
