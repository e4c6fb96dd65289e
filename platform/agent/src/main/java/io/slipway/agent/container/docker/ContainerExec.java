package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.container.CommandOutcome;
import io.slipway.agent.container.Exec;
import io.slipway.json.Json;
import io.slipway.runtime.time.Retry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/** Runs commands inside a container. Blocks. */
record ContainerExec(Engine engine, Started container, ExecStarts starts) {
    private static final int REPORTED_CHARACTERS = 500;
    private static final int EXIT_POLL_MS = 50;
    private static final String SHELL = "/bin/sh";
    private static final Pattern WORD = Pattern.compile(" (?:([\\w@%+=:,./-]++)|'((?:[^']++|'\\\\'')*+)')");
    private static final Pattern ONLY_WORDS = Pattern.compile("exec(?:" + WORD + ")++");

    /** For a container that is never paused. */
    ContainerExec(Engine engine, Started container) {
        this(engine, container, ExecStarts.of(engine));
    }

    private String begin(ObjectNode request) throws EngineException {
        return starts.begin(() -> "/exec/"
                + engine.send(Engine.Call.post("/containers/" + container.id() + "/exec", request))
                        .path("Id")
                        .asText());
    }

    /** @throws EngineException if the engine does not answer or start it, which says nothing about the task */
    CommandOutcome run(String command, Duration timeout) throws EngineException {
        CommandOutcome outcome = run(List.of(SHELL, "-c", command), timeout);
        if (!outcome.output().contains(SHELL + ": no such file")
                || !ONLY_WORDS.matcher(command).matches()) {
            return outcome;
        }
        // The image has no shell, and 'exec' with literal words needs none.
        return run(
                WORD.matcher(command)
                        .results()
                        .map(word -> word.group(1) != null
                                ? word.group(1)
                                : word.group(2).replace("'\\''", "'"))
                        .toList(),
                timeout);
    }

    private CommandOutcome run(List<String> command, Duration timeout) throws EngineException {
        ObjectNode request = Json.object().put("AttachStdout", true).put("AttachStderr", true);
        request.set("Cmd", Json.texts(command));
        String exec = begin(request);
        try {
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
            if (ended.path("ExitCode").isNull()) {
                throw new EngineException(0, "the engine has not started the command", null);
            }
            return new CommandOutcome(ended.path("ExitCode").asInt(), printed);
        } catch (EngineException e) {
            if (!(e.getCause() instanceof TimeoutException)) {
                throw e;
            }
            JsonNode late = engine.get(exec + "/json");
            if (late.path("Pid").asInt(-1) == 0) {
                throw new EngineException(0, "the engine has not started the command", e);
            }
            kill(late);
            return new CommandOutcome(null, "did not end within " + timeout.toMillis() + " ms");
        } finally {
            starts.end(exec);
        }
    }

    /** Runs somebody's command, and returns its exit code. */
    int run(Exec exec) throws IOException, InterruptedException {
        Exec.Terminal size = exec.terminal();
        ObjectNode request = Json.object()
                .put("AttachStdin", true)
                .put("AttachStdout", true)
                .put("AttachStderr", true)
                .put("Tty", size != null);
        request.set("Cmd", Json.texts(exec.command()));
        if (exec.user() != null) {
            request.put("User", exec.user());
        }
        String path = begin(request);
        try (EngineStream stream = engine.takeOver(
                path + "/start", Json.object().put("Detach", false).put("Tty", size != null))) {
            Thread feeding = Exec.copying(() -> feed(exec, path, stream));
            try {
                copy(stream, exec);
            } finally {
                feeding.interrupt();
            }
            return exitCode(path);
        } catch (IOException | InterruptedException e) {
            boolean interrupted = Thread.interrupted();
            kill(engine.get(path + "/json"));
            if (interrupted) {
                throw new InterruptedException("the command was cancelled");
            }
            throw e;
        } finally {
            starts.end(path);
        }
    }

    private void feed(Exec exec, String path, EngineStream stream) throws IOException, InterruptedException {
        Exec.Terminal first = exec.terminal();
        if (first == null) {
            exec.input().passTo(stream::write, size -> {});
            stream.endInput(); // with a terminal, the engine would end the output too
            return;
        }
        if (first.isKnown()) {
            resize(path, first);
        }
        exec.input().passTo(stream::write, size -> resize(path, size));
    }

    /** Connects to the container's own terminal, until the container has ended. */
    void attach(Exec.Input input, Exec.Output output) throws IOException, InterruptedException {
        String path = "/containers/" + container.id();
        try (EngineStream stream = engine.takeOver(path + "/attach?stream=1&stdin=1&stdout=1&stderr=1", null)) {
            Thread feeding = Exec.copying(() -> input.passTo(stream::write, size -> resize(path, size)));
            try {
                output.copyFrom(stream, false);
            } finally {
                feeding.interrupt();
            }
        }
    }

    private void resize(String path, Exec.Terminal size) throws EngineException {
        JsonNode _ = engine.send(Engine.Call.of("POST", path + "/resize?h=" + size.rows() + "&w=" + size.columns()));
    }

    private static void copy(InputStream stream, Exec exec) throws IOException, InterruptedException {
        if (exec.terminal() != null) {
            exec.output().copyFrom(stream, false);
            return;
        }
        Frames frames = new Frames(stream, false);
        for (Frames.Frame frame = frames.next(); frame != null; frame = frames.next()) {
            exec.output().write(frame.error(), frame.bytes());
        }
    }

    /** The streams can end before the command. */
    private int exitCode(String path) throws EngineException, InterruptedException {
        JsonNode state = Retry.every(Duration.ofMillis(EXIT_POLL_MS))
                .poll(
                        () -> engine.get(path + "/json"),
                        now -> !now.path("Running").asBoolean());
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return state.path("ExitCode").asInt();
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
