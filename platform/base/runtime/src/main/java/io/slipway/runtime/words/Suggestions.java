package io.slipway.runtime.words;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the known word that is most similar to a mistyped one. */
public final class Suggestions {
    /** In words up to this length, only one letter may differ. */
    private static final int SHORT = 3;

    private Suggestions() {}

    /** The most similar word in {@code known}, ignoring case; empty if none is similar enough. */
    public static Optional<String> nearest(String word, Collection<String> known) {
        String lower = word.toLowerCase(Locale.ROOT);
        int limit = lower.length() <= SHORT ? 1 : Math.max(2, lower.length() / 3);
        return known.stream()
                .filter(one -> distance(lower, one) <= limit || (lower.length() > 1 && one.contains(lower)))
                .min(Comparator.comparingInt(one -> distance(lower, one)));
    }

    /** The number of inserted, deleted or replaced letters, and of swapped neighbours. */
    private static int distance(String word, String known) {
        String other = known.toLowerCase(Locale.ROOT);
        int[] twoAbove = new int[other.length() + 1];
        int[] above = IntStream.rangeClosed(0, other.length()).toArray();
        for (int i = 1; i <= word.length(); i++) {
            int[] row = new int[above.length];
            row[0] = i;
            for (int j = 1; j < row.length; j++) {
                int exchange = above[j - 1] + (word.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(exchange, 1 + Math.min(above[j], row[j - 1]));
                if (i > 1
                        && j > 1
                        && word.charAt(i - 1) == other.charAt(j - 2)
                        && word.charAt(i - 2) == other.charAt(j - 1)) {
                    row[j] = Math.min(row[j], twoAbove[j - 2] + 1);
                }
            }
            twoAbove = above;
            above = row;
        }
        return above[other.length()];
    }
}
