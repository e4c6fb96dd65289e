package io.slipway.cli.terminal;

import io.slipway.client.json.Json;
import io.slipway.runtime.text.EscapedText;
import java.io.Console;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Where a command writes: results to standard output, progress and errors to standard error. Lines from several threads
 * are not mixed.
 *
 * @param out for results
 * @param err for progress and errors
 * @param live whether standard error is a terminal on which a line can be overwritten
 * @param width characters per line
 * @param screen whether standard output is a terminal, on which long lines wrap
 * @param colours whether standard output shows colours
 */
public record Terminal(PrintWriter out, PrintWriter err, boolean live, int width, boolean screen, boolean colours) {
    /** Set to {@code true} by a launcher that knows that standard error is a terminal. */
    public static final String LIVE_PROPERTY = "slipway.live";

    /** Set by the launcher: the descriptors that are terminals, such as {@code 02}. Not every system has /proc. */
    private static final String TERMINALS_PROPERTY = "slipway.terminals";

    private static final int WIDTH_DEFAULT = 100;

    /** Output that is not shown on a terminal directly. */
    public Terminal(PrintWriter out, PrintWriter err, boolean live, int width) {
        this(out, err, live, width, false, false);
    }

    /** Output of a program that shows it elsewhere, with the default width. */
    public Terminal(PrintWriter out, PrintWriter err) {
        this(out, err, false, WIDTH_DEFAULT);
    }

    /** The terminal of this process. */
    public static Terminal ofProcess(Map<String, String> environment) {
        boolean dumb = environment.getOrDefault("TERM", "dumb").equals("dumb");
        boolean screen = isTerminal(1).orElse(false);
        return new Terminal(
                writer(System.out),
                writer(System.err),
                !dumb && (Boolean.getBoolean(LIVE_PROPERTY) || isTerminal(2).orElse(false)),
                width(environment.getOrDefault("COLUMNS", "")),
                screen,
                screen && !dumb && environment.getOrDefault("NO_COLOR", "").isEmpty());
    }

    private static PrintWriter writer(OutputStream stream) {
        return new PrintWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8), true);
    }

    /** Prints one or more lines of the result. Control characters in the text, such as colours, are removed. */
    public void line(String text) {
        print(out, text);
    }

    /** Prints a line with the colours of this program. */
    void coloured(String text) {
        synchronized (err) {
            out.println(text);
            out.flush();
        }
    }

    /** Prints a result as JSON. */
    public void json(Json json) {
        coloured(json.pretty());
    }

    /** Prints one or more lines to standard error. */
    public void note(String text) {
        print(err, text);
    }

    private void print(PrintWriter writer, String text) {
        synchronized (err) {
            if (text.isEmpty()) {
                writer.println();
            }
            text.lines().map(EscapedText::output).forEach(writer::println);
            writer.flush();
        }
    }

    /** The room for a table. Programs get each row whole, on one line. */
    public int tableWidth() {
        return screen ? width : Integer.MAX_VALUE;
    }

    /** A line about work in progress. */
    public Progress progress() {
        return new Progress(this);
    }

    /** Whether the input of this process is typed, not read from a program or file; true if this is unknown. */
    public static boolean inputIsTyped() {
        return isTerminal(0).orElse(true);
    }

    /** Asks for a secret, which is not shown while it is typed. Empty if the input is not typed. */
    public static Optional<String> askSecret(String question) {
        return console()
                .flatMap(console -> Optional.ofNullable(console.readPassword("%s: ", question)))
                .map(String::new);
    }

    /** Asks a question; an empty answer gives {@code otherwise}. Empty if the input is not typed. */
    public static Optional<String> ask(String question, String otherwise) {
        String prompt = otherwise.isEmpty() ? question + ": " : question + " [" + otherwise + "]: ";
        return console()
                .flatMap(console -> Optional.ofNullable(console.readLine("%s", prompt)))
                .map(answer -> answer.isBlank() ? otherwise : answer.strip());
    }

    @SuppressWarnings("SystemConsoleNull") // from Java 22 on there may be a console without a terminal
    private static Optional<Console> console() {
        return inputIsTyped() ? Optional.ofNullable(System.console()) : Optional.empty();
    }

    /** Empty if it is unknown. */
    private static Optional<Boolean> isTerminal(int descriptor) {
        String terminals = System.getProperty(TERMINALS_PROPERTY);
        if (terminals != null) {
            return Optional.of(terminals.contains(String.valueOf(descriptor)));
        }
        try {
            String target = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                    .toString();
            return Optional.of(
                    target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console"));
        } catch (IOException | UnsupportedOperationException e) {
            return Optional.empty();
        }
    }

    private static int width(String columns) {
        return columns.matches("[1-9][0-9]{1,3}") ? Integer.parseInt(columns) : WIDTH_DEFAULT;
    }
}
