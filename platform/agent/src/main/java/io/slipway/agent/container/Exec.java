package io.slipway.agent.container;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A command that somebody runs in a container.
 *
 * @param command the program and its arguments
 * @param terminal null for none
 * @param input blocks until there is more, and ends when the sender says so or the command has ended
 */
public record Exec(List<String> command, @Nullable Terminal terminal, Input input, Output output) {
    /** Copies the list. */
    public Exec {
        command = List.copyOf(command);
    }

    /** The size of a pseudo-terminal. */
    public record Terminal(int rows, int columns) {}

    /** What the command reads. */
    public interface Input {
        /** Blocks; empty at the end. */
        byte[] next() throws InterruptedException;
    }

    /** What the command writes. */
    public interface Output {
        /** Blocks while the reader is behind. */
        void write(boolean error, byte[] bytes) throws InterruptedException;
    }

    /** Work that blocks. */
    public interface Copy {
        /** Ends with an exception when the other side has gone. */
        void run() throws IOException, InterruptedException;
    }

    /** Starts a thread that copies one of the streams. Its failure needs no report: the command's exit follows. */
    public static Thread copying(Copy copy) {
        Thread thread = new Thread(
                () -> {
                    try {
                        copy.run();
                    } catch (IOException | InterruptedException e) {
                        LoggerFactory.getLogger(Exec.class).debug("a stream of a command has ended", e);
                    }
                },
                "exec-stream");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }
}
