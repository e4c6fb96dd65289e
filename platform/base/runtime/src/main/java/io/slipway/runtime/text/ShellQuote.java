package io.slipway.runtime.text;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Quotes words for POSIX shells. */
public final class ShellQuote {
    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

    private ShellQuote() {}

    /** Returns the text as one word in single quotes. */
    public static String always(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    /** Returns a line with each word in single quotes. */
    public static String always(List<String> words) {
        return words.stream().map(ShellQuote::always).collect(Collectors.joining(" "));
    }

    /** Returns the text as one word for people to read: it gets quotes only if a shell would change it. */
    public static String ifNeeded(String text) {
        return PLAIN.matcher(text).matches() ? text : always(text);
    }

    /** Returns a line in which only the words that need them have quotes. */
    public static String ifNeeded(List<String> words) {
        return words.stream().map(ShellQuote::ifNeeded).collect(Collectors.joining(" "));
    }
}
