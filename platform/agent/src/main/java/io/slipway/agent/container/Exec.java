package io.slipway.agent.container;

import io.slipway.runtime.loop.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A command that somebody runs in a container.
 *
 * @param command the program and its arguments
 * @param user null for that of the task
 * @param terminal null for none
 * @param input ends when the sender says so or the command has ended
 */
public record Exec(
        List<String> command,
        @Nullable String user,
        @Nullable Terminal terminal,
        Input input,
        Output output) {
    /** Copies the list. */
    public Exec {
        command = List.copyOf(command);
    }

    /** The size of a pseudo-terminal; 0 if it is not known. */
    public record Terminal(int rows, int columns) {
        /** Whether there is a size to set. */
        public boolean isKnown() {
            return rows > 0 && columns > 0;
        }
    }

    /** What the command reads. */
    public interface Input {
        /** Passes on bytes and new sizes of the terminal in their order. Blocks until the input has ended. */
        void passTo(Receiver<byte[]> bytes, Receiver<Terminal> sizes) throws IOException, InterruptedException;
    }

    /** Takes one kind of input; may block. */
    public interface Receiver<T> {
        /** Takes the next piece. */
        void accept(T piece) throws IOException, InterruptedException;
    }

    /** What the command writes. */
    public interface Output {
        /** Blocks while the reader is behind. */
        void write(boolean error, byte[] bytes) throws InterruptedException;

        /** Writes what a stream has, up to its end. */
        default void copyFrom(InputStream stream, boolean error) throws IOException, InterruptedException {
            byte[] buffer = new byte[1 << 16];
            for (int got = stream.read(buffer); got >= 0; got = stream.read(buffer)) {
                write(error, Arrays.copyOf(buffer, got));
            }
        }
    }

    /** Work that blocks. */
    public interface Copy {
        /** Ends with an exception when the other side has gone. */
        void run() throws IOException, InterruptedException;
    }

    /** Starts a thread that copies one of the streams. Its failure needs no report: the command's exit follows. */
    public static Thread copying(Copy copy) {
        return Daemons.start("exec-stream", () -> {
            try {
                copy.run();
            } catch (IOException | InterruptedException e) {
                LoggerFactory.getLogger(Exec.class).debug("a stream of a command has ended", e);
            }
        });
    }
}
