package io.slipway.agent.staging;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;

/** Runs programs of this machine, such as tar, as some user. Every method blocks; an interrupt ends it. */
public interface FileTools {
    /** As the agent's own user. */
    static FileTools own() {
        return new OwnTools();
    }

    /** How much of a program's error output is kept. */
    int MESSAGE_BYTES = 1000;

    /** The input of a program. */
    interface Source {
        /** The next piece; an empty one at the end. */
        byte[] next() throws IOException;
    }

    /** How a program has ended. */
    record Exit(int code, String errors) {
        /** Returns the code, and fails if that is above {@code highest}. */
        public int atMost(int highest) throws IOException {
            if (code > highest) {
                throw new IOException(
                        errors.isBlank()
                                ? "a program has ended with " + code
                                : errors.strip().replace("\n", "; "));
            }
            return code;
        }
    }

    /**
     * Runs a program without input.
     *
     * @param folder has all files that it works on
     */
    Exit read(Path folder, List<String> command, OutputStream output) throws IOException;

    /** Runs a program that reads all its input, and has no output. Fails if the input does. */
    Exit write(Path folder, List<String> command, Source input) throws IOException;

    /** Runs a program that must succeed. */
    default void run(Path folder, String... command) throws IOException {
        read(folder, List.of(command), OutputStream.nullOutputStream()).atMost(0);
    }

    /** Returns tools whose programs also have the machine's network and these further files. */
    default FileTools connected(List<Path> written, List<Path> read) {
        return this;
    }
}
