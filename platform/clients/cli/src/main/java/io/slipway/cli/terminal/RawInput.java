package io.slipway.cli.terminal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
        Process process = new ProcessBuilder(
                        Stream.concat(Stream.of("stty"), Stream.of(arguments)).toList())
                .redirectInput(ProcessBuilder.Redirect.INHERIT)
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException("cannot set the terminal: " + said);
        }
        return said;
    }

    @Override
    public void close() throws IOException {
        stty(before);
    }
}
