package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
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

    /** The request that starts a command. */
    public record Start(List<String> command, Optional<String> user, Optional<Terminal> terminal)
            implements JsonRecord {}

    /** The id of a session that has started. */
    public record Started(String id) {}

    /**
     * The output since the last read. At its end a session has an exit code or a problem.
     *
     * @param next where the next read continues
     */
    public record Read(long next, List<Piece> output, Optional<Integer> exitCode, Optional<String> problem) {}

    /**
     * Some output.
     *
     * @param stream {@code stdout} or {@code stderr}
     * @param data in Base64
     */
    public record Piece(String stream, String data) {}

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
        Json sized = new Start(command, user, terminal).json();
        return new TaskCommand(
                api,
                sessions + "/"
                        + Paths.segment(
                                api.send("POST", sessions + (user.isEmpty() ? "" : "-as") + query, sized, Started.class)
                                        .id())
                        + query);
    }

    static TaskCommand connect(ApiClient api, String agentId, String taskId, String port, boolean check) {
        String sessions = "/agent/" + Paths.segment(agentId) + "/exec/";
        String query = "?task=" + Paths.value(taskId);
        Started started = api.send(
                "POST",
                sessions + "port/" + Paths.segment(port) + query + (check ? "&check=true" : ""),
                Json.MISSING,
                Started.class);
        return new TaskCommand(api, sessions + Paths.segment(started.id()) + query);
    }

    /**
     * Passes on the output until the command ends, and returns its exit code.
     *
     * @throws IOException if {@code output} does, or the agent could not run the command
     */
    public int await(Output output) throws IOException {
        while (true) {
            Read read = api.get(url + "&from=" + next, Read.class);
            for (Piece piece : read.output()) {
                output.write(
                        piece.stream().equals("stderr"), Base64.getDecoder().decode(piece.data()));
            }
            next = read.next();
            if (read.problem().isPresent()) {
                throw new IOException(read.problem().get());
            }
            if (read.exitCode().isPresent()) {
                return read.exitCode().get();
            }
        }
    }

    /** Sends input; no bytes end it. Returns false if the command is behind: then send the same again later. */
    public boolean offer(byte[] bytes) {
        try {
            api.sendBytes("POST", url + "&at=" + sent, "application/octet-stream", bytes);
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
        Read read = api.get(url + "&from=" + next, Read.class);
        return read.exitCode().isEmpty() && read.problem().isEmpty();
    }

    /** Kills the command if it still runs. An agent that does not get this does so after a minute. */
    public void stop() {
        api.send("DELETE", url, Json.MISSING);
    }
}
