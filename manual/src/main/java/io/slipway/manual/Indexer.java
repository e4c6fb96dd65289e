package io.slipway.manual;

import io.slipway.runtime.words.SearchIndex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.tartarus.snowball.ext.EnglishStemmer;

/** Writes the {@link SearchIndex} of the manual. The weights are those of BM25F over titles, keywords and text. */
final class Indexer {
    private static final double K1 = 2;
    private static final double B = 0.5;
    private static final double HEADING = 4;
    private static final double KEYWORD = 3;
    private static final double TITLE = 1.5;
    private static final double PAIR = 0.5;
    private static final double SYNONYM = 0.7;
    /** Questions are answered by guides; other pages win only if they fit much better. */
    private static final double NO_GUIDE = 0.7;

    private static final Set<String> STOP_WORDS = Set.copyOf(SearchIndex.words("""
        a an the i me my we our us you your it its this that these those there they them their is are was were be been
        am do does did can could should would will may must have has had how what where when which who why to of in on
        at for with from by as into and or but if so than then some any get got want need make please way s see
        use take too between
        """));

    /** The words of a line stand for each other. They join what people say and what the manual says. */
    private static final String SYNONYMS = """
        app application
        machine server host node
        delete remove uninstall
        rollback revert undo
        upgrade update
        bad broken fail
        release deployment rollout
        release version
        stuck hang wait
        database postgres postgresql
        tls ssl https
        cron schedule night nightly
        crash restart
        load traffic
        automatically autoscale
        password secret
        small full
        monitoring metrics
        notify alert
        log output
        memory ram
        disk storage
        domain hostname
        talk reach connect
        instance copy replica
        create add
        """;

    private final EnglishStemmer stemmer = new EnglishStemmer();
    private final Map<String, String> stems = new TreeMap<>();
    private final Map<String, String> keywords = keywords();

    private record Document(Page page, Page.Section section, List<String> text) {
        String address() {
            return page.name() + "#" + section.anchor();
        }
    }

    private Indexer() {
        STOP_WORDS.forEach(word -> stems.put(word, ""));
    }

    /** Returns the text of the index. */
    static String index(Manual manual) {
        return new Indexer().write(manual);
    }

    /** Returns the words that people use for sections, by the addresses of those. */
    static Map<String, String> keywords() {
        return Site.resource("keywords.txt")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" ", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
    }

    private String write(Manual manual) {
        List<Document> documents = new ArrayList<>();
        for (Page page : manual.searchedPages()) {
            Page.sections(page.parse()).forEach(one -> documents.add(new Document(page, one, stems(one.text()))));
        }
        double usualLength =
                documents.stream().mapToInt(one -> one.text.size()).average().orElse(1);
        StringBuilder index = new StringBuilder();
        Map<String, Map<Integer, Double>> frequencies = new TreeMap<>();
        for (int i = 0; i < documents.size(); i++) {
            Document one = documents.get(i);
            index.append("s\t" + one.address() + "\t" + one.section.title() + "\n");
            for (var term : frequencies(one, usualLength).entrySet()) {
                frequencies.computeIfAbsent(term.getKey(), _ -> new TreeMap<>()).put(i, term.getValue());
            }
        }
        SYNONYMS.lines().map(this::stems).forEach(group -> addSynonyms(group, frequencies));
        stems.forEach((word, stem) -> index.append("w\t" + word + "\t" + stem + "\n"));
        frequencies.forEach((term, found) -> index.append(weights(term, found, documents).entrySet().stream()
                .map(weight -> weight.getKey() + ":" + Math.round(10 * weight.getValue()))
                .collect(Collectors.joining(" ", "t\t" + term + "\t", "\n"))));
        return index.toString();
    }

    /** Only headings and keywords give pairs of stems; those of the text would multiply the size of the index. */
    private Map<String, Double> frequencies(Document one, double usualLength) {
        Map<String, Double> counts = new HashMap<>();
        double length = 1 - B + B * one.text.size() / usualLength;
        one.text.forEach(term -> counts.merge(term, 1 / length, Double::sum));
        SearchIndex.terms(stems(one.section.title())).forEach(term -> counts.merge(term, HEADING, Double::sum));
        SearchIndex.terms(stems(keywords.getOrDefault(one.address(), "")))
                .forEach(term -> counts.merge(term, KEYWORD, Double::sum));
        stems(one.page.title()).forEach(term -> counts.merge(term, TITLE, Double::sum));
        return counts;
    }

    private static Map<Integer, Double> weights(String term, Map<Integer, Double> found, List<Document> documents) {
        double rarity = Math.log(1 + (documents.size() - found.size() + 0.5) / (found.size() + 0.5));
        double most = rarity * (K1 + 1) * (term.contains(" ") ? PAIR : 1);
        Map<Integer, Double> weights = new TreeMap<>(found);
        weights.replaceAll((number, count) ->
                most * count / (count + K1) * (documents.get(number).page.isGuide() ? 1 : NO_GUIDE));
        return weights;
    }

    private static void addSynonyms(List<String> group, Map<String, Map<Integer, Double>> frequencies) {
        Map<Integer, Double> best = new TreeMap<>();
        group.forEach(stem -> frequencies
                .getOrDefault(stem, Map.of())
                .forEach((number, count) -> best.merge(number, SYNONYM * count, Math::max)));
        group.forEach(stem -> best.forEach((number, count) ->
                frequencies.computeIfAbsent(stem, _ -> new TreeMap<>()).merge(number, count, Math::max)));
    }

    private List<String> stems(String text) {
        return SearchIndex.words(text).stream()
                .map(word -> stems.computeIfAbsent(word, this::stem))
                .filter(stem -> !stem.isEmpty())
                .toList();
    }

    private String stem(String word) {
        stemmer.setCurrent(word);
        stemmer.stem();
        return stemmer.getCurrent();
    }
}
