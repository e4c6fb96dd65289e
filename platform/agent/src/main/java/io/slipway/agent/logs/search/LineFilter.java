package io.slipway.agent.logs.search;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.slipway.runtime.text.EscapedText;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * What a line must contain, apart from its colours. Expressions have the syntax of RE2, which needs linear time.
 *
 * @param grep empty for all lines
 * @param fixed whether it is plain text
 */
public record LineFilter(String grep, boolean fixed, boolean ignoreCase) {
    private static final int LENGTH_MAX = 500;
    private static final int EXPANDED_MAX = 5000;

    /** @throws IllegalArgumentException with a message for users */
    public Predicate<String> compile() {
        if (grep.length() > LENGTH_MAX) {
            throw new IllegalArgumentException(
                    "grep has " + grep.length() + " characters; expected at most " + LENGTH_MAX);
        }
        Predicate<String> test =
                fixed || grep.chars().noneMatch(c -> "\\.+*?()[]{}^$".indexOf(c) >= 0) ? text() : expression();
        return line -> grep.isEmpty() || test.test(line.indexOf('\u001b') < 0 ? line : EscapedText.output(line));
    }

    /** Also for words with {@code |} between them, which the library needs many times as long for. */
    private Predicate<String> text() {
        String wanted = ignoreCase ? grep.toLowerCase(Locale.ROOT) : grep;
        List<String> words = fixed ? List.of(wanted) : List.of(wanted.split("\\|", -1));
        Predicate<String> any = words.stream()
                .<Predicate<String>>map(word -> line -> line.contains(word))
                .reduce(Predicate::or)
                .orElseThrow();
        return ignoreCase ? line -> any.test(line.toLowerCase(Locale.ROOT)) : any;
    }

    private Predicate<String> expression() {
        if (expandedSize() > EXPANDED_MAX) {
            throw new IllegalArgumentException(
                    "grep '" + grep + "' repeats too much; use + or * instead of large counts");
        }
        try {
            Pattern pattern = Pattern.compile(grep, ignoreCase ? Pattern.CASE_INSENSITIVE : 0);
            return line -> pattern.matcher(line).find();
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "grep '" + grep + "' is not a regular expression: " + e.getDescription()
                            + "; put \\ before a character that is meant as it is",
                    e);
        }
    }

    /** An upper bound. The library copies what is repeated, without a limit for counts inside counts. */
    private double expandedSize() {
        double size = grep.length();
        Matcher counts = Pattern.compile("(\\)|\\\\E)?\\{(?:\\d+,)?(\\d+),?\\}").matcher(grep);
        while (counts.find()) {
            double count = Math.max(1, Double.parseDouble(counts.group(2)));
            size = counts.group(1) == null ? size + count : size * count;
        }
        return size;
    }
}
