package io.slipway.cli.terminal;

import io.slipway.runtime.process.Subprocess;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** The terminal of this process in raw mode, in which each key is passed on as it is typed. Uses {@code stty}. */
public final class RawInput implements AutoCloseable {
    private final String before;

    private RawInput(String before) {
        this.before = before;
    }

    /** @throws IOException if the input is not a terminal */
    public static RawInput begin() throws IOException {
        RawInput raw = new RawInput(stty("-g"));
        stty("raw", "-echo");
        return raw;
    }

    /** The rows and columns of the terminal; 24 and 80 if it has no size. */
    public static List<Integer> size() throws IOException {
        String size = stty("size");
        return size.matches("[1-9][0-9]{0,3} [1-9][0-9]{0,3}")
                ? Stream.of(size.split(" ")).map(Integer::valueOf).toList()
                : List.of(24, 80);
    }

    private static String stty(String... arguments) throws IOException {
        boolean interrupted = Thread.interrupted(); // an interrupted command must still restore its terminal
        try {
            Subprocess.Result stty = Subprocess.of(Stream.concat(Stream.of("stty"), Stream.of(arguments))
                            .toList())
                    .inheritInput()
                    .run();
            if (!stty.ok()) {
                throw new IOException(
                        "cannot set the terminal: " + stty.errors().strip());
            }
            return stty.output().strip();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() throws IOException {
        stty(before);
    }
}
