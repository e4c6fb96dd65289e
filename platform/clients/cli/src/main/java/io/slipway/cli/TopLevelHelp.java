package io.slipway.cli;

import io.slipway.cli.terminal.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * The output of {@code slipway --help}: the commands of daily work, on one screen. It is a prepared text, because
 * creating the command tree takes longer than most commands. A test compares its names with the tree.
 */
final class TopLevelHelp {
    private static final String TEXT = "help.txt";

    private TopLevelHelp() {}

    /**
     * Prints the text and returns the exit code.
     *
     * @param mistake whether this is a usage error, because the command is missing
     */
    static int print(Terminal terminal, boolean mistake) {
        if (mistake) {
            terminal.note(text());
        } else {
            terminal.line(text());
        }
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
}
