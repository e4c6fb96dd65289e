package io.slipway.client;

import io.slipway.client.json.Json;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * A command that runs in a task, or a connection to one of its ports. One thread may read its output while
 * another sends
 * its input.
 */
public final class TaskCommand {
    private static final int BUSY = 429;

    private final ApiClient api;
    private final String url;
    private long next;
    private long sent;

    /** The size of a pseudo-terminal. */
    public record Terminal(int rows, int columns) {}

    /** Gets the output. */
    public interface Output {
        /** @param error whether it is of stderr */
        void write(boolean error, byte[] bytes) throws IOException;
    }

    TaskCommand(ApiClient api, String url) {
        this.api = api;
        this.url = url;
    }

    static TaskCommand start(
            ApiClient api,
            String agentId,
            String taskId,
            List<String> command,
            Optional<Terminal> terminal,
            Optional<String> user) {
        String sessions = "/agent/" + Paths.segment(agentId) + "/exec";
        String query = "?task=" + Paths.value(taskId);
        Json plain = Json.object().with("command", Json.texts(command));
        Json body = user.map(name -> plain.with("user", name)).orElse(plain);
        Json sized = terminal.map(size -> body.with(
                        "terminal", Json.object().with("rows", size.rows()).with("columns", size.columns())))
                .orElse(body);
        return new TaskCommand(
                api,
                sessions + "/"
                        + Paths.segment(api.send("POST", sessions + (user.isEmpty() ? "" : "-as") + query, sized)
                                .get("id")
                                .text(""))
                        + query);
    }

    static TaskCommand connect(ApiClient api, String agentId, String taskId, String port, boolean check) {
        String sessions = "/agent/" + Paths.segment(agentId) + "/exec/";
        String query = "?task=" + Paths.value(taskId);
        Json started = api.send(
                "POST", sessions + "port/" + Paths.segment(port) + query + (check ? "&check=true" : ""), Json.MISSING);
        return new TaskCommand(api, sessions + Paths.segment(started.get("id").text("")) + query);
    }

    /**
     * Passes on the output until the command ends, and returns its exit code.
     *
     * @throws IOException if {@code output} does, or the agent could not run the command
     */
    public int await(Output output) throws IOException {
        while (true) {
            Json read = api.get(url + "&from=" + next);
            for (Json piece : read.get("output").items()) {
                output.write(
                        piece.get("stream").text("").equals("stderr"),
                        Base64.getDecoder().decode(piece.get("data").text("")));
            }
            next = read.get("next").number(next);
            if (!read.get("problem").isMissing()) {
                throw new IOException(read.get("problem").text(""));
            }
            if (!read.get("exitCode").isMissing()) {
                return (int) read.get("exitCode").number(0);
            }
        }
    }

    /** Sends input; no bytes end it. Returns false if the command is behind: then send the same again later. */
    public boolean offer(byte[] bytes) {
        try {
            Json unused = api.sendBytes("POST", url + "&at=" + sent, "application/octet-stream", bytes);
            sent += bytes.length;
            return true;
        } catch (ClientException e) {
            if (e.status() == BUSY) {
                return false;
            }
            throw e;
        }
    }

    /** Whether it still runs. Takes none of its output, but waits some seconds for it. */
    public boolean isOpen() {
        Json read = api.get(url + "&from=" + next);
        return read.get("exitCode").isMissing() && read.get("problem").isMissing();
    }

    /** Kills the command if it still runs. An agent that does not get this does so after a minute. */
    public void stop() {
        Json unused = api.send("DELETE", url, Json.MISSING);
    }
}
