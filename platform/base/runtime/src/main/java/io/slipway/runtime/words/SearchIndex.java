package io.slipway.runtime.words;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Ranks the sections of the manual for a question. The build has done the stemming and computed the weights, so a
 * search only adds them up. The manual's {@code search.js} does the same in a browser.
 *
 * <p>The index has three kinds of lines, with tabs between their fields: {@code s}, the address and the title of the
 * next section; {@code w}, a word and its stem, which is empty for a stop word; {@code t}, a stem or two adjacent ones,
 * and a list of {@code section:weight}.
 */
public final class SearchIndex {
    private static final Pattern WORD = Pattern.compile("[a-z0-9]+");
    private static final Pattern NEGATION = Pattern.compile("\\b(?:[a-z]+n['\u2019]t|cannot)\\b");

    private final List<Section> sections = new ArrayList<>();
    private final NavigableMap<String, String> stems = new TreeMap<>();
    private final Map<String, String> weights = new HashMap<>();

    /** @param address the name of the page, {@code #} and the anchor */
    public record Section(String address, String title) {}

    /** Reads the text of an index. */
    public SearchIndex(String index) {
        index.lines().map(line -> line.split("\t", -1)).forEach(fields -> {
            switch (fields[0]) {
                case "s" -> sections.add(new Section(fields[1], fields[2]));
                case "w" -> stems.put(fields[1], fields[2]);
                default -> weights.put(fields[1], fields[2]);
            }
        });
    }

    /** Splits a text into words in lower case. The manual has no contractions, so "won't" becomes "not". */
    public static List<String> words(String text) {
        return WORD.matcher(NEGATION.matcher(text.toLowerCase(Locale.ROOT)).replaceAll("not"))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    /** Returns the stems, and each two that follow each other. */
    public static List<String> terms(List<String> stems) {
        List<String> terms = new ArrayList<>(stems);
        for (int i = 1; i < stems.size(); i++) {
            terms.add(stems.get(i - 1) + " " + stems.get(i));
        }
        return terms;
    }

    /** Returns the sections that have a word of the question, the best first. */
    public List<Section> search(String question) {
        Map<Integer, Integer> scores = new TreeMap<>();
        terms(words(question).stream()
                        .map(this::stem)
                        .filter(stem -> !stem.isEmpty())
                        .toList())
                .stream()
                .distinct()
                .flatMap(term -> Stream.ofNullable(weights.get(term)))
                .flatMap(list -> Stream.of(list.split(" ")))
                .map(entry -> entry.split(":"))
                .forEach(entry -> scores.merge(Integer.valueOf(entry[0]), Integer.valueOf(entry[1]), Integer::sum));
        return scores.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(score -> sections.get(score.getKey()))
                .toList();
    }

    /** A word that the manual lacks may be unfinished or have another ending, so up to three letters are dropped. */
    private String stem(String word) {
        String known = stems.get(word);
        for (int end = word.length(); known == null && end >= Math.max(4, word.length() - 3); end--) {
            Map.Entry<String, String> next = stems.ceilingEntry(word.substring(0, end));
            known = next != null && next.getKey().startsWith(word.substring(0, end)) ? next.getValue() : null;
        }
        return known == null ? "" : known;
    }
}
