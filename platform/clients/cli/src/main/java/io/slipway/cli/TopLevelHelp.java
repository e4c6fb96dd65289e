package io.slipway.cli;

import io.slipway.cli.terminal.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * The output of {@code slipway --help}, as a prepared text. Creating the command tree takes longer than most commands,
 * because the class data archive cannot hold picocli, which is compiled for Java 5. A test compares this text with the
 * command tree.
 */
final class TopLevelHelp {
    private static final String TEXT = "help.txt";

    /** Indentation of wrapped descriptions. */
    private static final String INDENT = " ".repeat(16);

    private TopLevelHelp() {}

    /**
     * Prints the text and returns the exit code.
     *
     * @param mistake whether this is a usage error, because the command is missing
     */
    static int print(Terminal terminal, boolean mistake) {
        text().lines()
                .map(line -> wrapped(line, Math.min(120, terminal.width())))
                .forEach(line -> {
                    if (mistake) {
                        terminal.note(line);
                    } else {
                        terminal.line(line);
                    }
                });
        return mistake ? 2 : 0;
    }

    private static String text() {
        try (InputStream in = TopLevelHelp.class.getResourceAsStream(TEXT)) {
            if (in == null) {
                throw new IllegalStateException(TEXT + " is missing from the distribution; build it again");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Wraps at spaces. */
    private static String wrapped(String line, int width) {
        String indent = line.startsWith("  ") ? INDENT : "";
        StringBuilder lines = new StringBuilder();
        String rest = line;
        while (rest.length() >= width) {
            int blank = rest.lastIndexOf(' ', width - 1);
            if (blank <= indent.length()) {
                break;
            }
            lines.append(rest, 0, blank).append('\n');
            rest = indent + rest.substring(blank + 1);
        }
        return lines.append(rest).toString();
    }
}
