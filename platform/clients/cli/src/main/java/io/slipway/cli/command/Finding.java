package io.slipway.cli.command;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A mistake in a file.
 *
 * @param line counted from 1; 0 for the whole file
 * @param error false for a warning
 */
public record Finding(String file, int line, boolean error, String message) {
    private static final Pattern PLACED = Pattern.compile("(.+?):([0-9]{1,9})(?::[0-9]+)?: (.*)", Pattern.DOTALL);

    /** From a message that may begin with a file and a line. */
    public static Finding parse(String file, boolean error, String text) {
        Matcher placed = PLACED.matcher(text);
        return !text.startsWith(file + ": ") && placed.matches()
                ? new Finding(placed.group(1), Integer.parseInt(placed.group(2)), error, placed.group(3))
                : new Finding(file, 0, error, text.replaceFirst("^" + Pattern.quote(file + ": "), ""));
    }

    /** As compilers print it, so that editors and builds find the line. */
    public String inWords() {
        return file + (line == 0 ? "" : ":" + line) + (error ? ": error: " : ": warning: ") + message;
    }
}
