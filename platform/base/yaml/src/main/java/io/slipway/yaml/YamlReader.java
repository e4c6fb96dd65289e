package io.slipway.yaml;

import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.SourceText;
import io.slipway.runtime.text.TextException;
import io.slipway.runtime.text.TextReader;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Parses one YAML document, and expands its aliases and merge keys. It refuses what would be misread silently.
 */
public final class YamlReader {
    private static final int DEPTH_MAX = 100;
    private static final int TABS_MAX = 200;
    /** What a value counts for besides its text. With aliases a few lines can stand for billions of values. */
    private static final int VALUE_BYTES = 64;

    private static final long EXPANDED_MAX = 2L * TextReader.BYTES_MAX;
    private static final Tag UNTYPED = new Tag("?");
    private static final Set<Tag> PLAIN = Set.of(UNTYPED, Tag.INT, Tag.FLOAT, Tag.BOOL, Tag.NULL);
    private static final Set<Tag> TYPED = Set.of(Tag.STR, Tag.SEQ, Tag.MAP);
    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");
    private static final Pattern ODD_SPACE = Pattern.compile("^-?[\\p{Z}\\p{Cf}&&[^ ]]|[\\p{Z}\\u200b]$|^\\w+:\\u00a0");
    private static final Pattern CURLY = Pattern.compile("[\\u2018-\\u201e].*[\\u2018-\\u201e]");

    private final SourceText text;
    private final Set<String> tags;
    private final Consumer<TextException> duplicates;
    private long expanded;

    private YamlReader(SourceText text, Set<String> tags, Consumer<TextException> duplicates) {
        this.text = text;
        this.tags = tags;
        this.duplicates = duplicates;
    }

    /**
     * The document; null if the text has none.
     *
     * @param tags those that the format has besides YAML's own, such as {@code !reset}
     * @throws TextException with the line
     */
    public static Yaml read(SourceText text, String... tags) {
        return read(text, Set.of(tags), TABS_MAX, duplicate -> {
            throw duplicate;
        });
    }

    /**
     * Reads the document for a caller that collects errors. Of a name that is given twice, the last value counts.
     */
    public static Yaml read(SourceText text, Consumer<TextException> duplicates) {
        return read(text, Set.of(), TABS_MAX, duplicates);
    }

    private static Yaml read(SourceText text, Set<String> tags, int tabsLeft, Consumer<TextException> duplicates) {
        try {
            return new YamlReader(text, tags, duplicates).document();
        } catch (MarkedYAMLException e) {
            // YAML allows tabs between the parts of a line, but the parser does not.
            String all = text.text();
            int at = all.offsetByCodePoints(0, e.getProblemMark().getIndex());
            if (tabsLeft > 0
                    && all.startsWith("\t", at)
                    && !all.substring(all.lastIndexOf('\n', at) + 1, at).isBlank()) {
                return read(
                        new SourceText(
                                text.name(),
                                all.substring(0, at) + all.substring(at).replaceFirst("\t+", " ")),
                        tags,
                        tabsLeft - 1,
                        duplicates);
            }
            throw syntax(text, e);
        } catch (ReaderException e) {
            throw text.wrongAt(
                    Math.max(0, text.text().indexOf(e.getCodePoint())),
                    "YAML does not allow the character U+%04X; remove it".formatted(e.getCodePoint()));
        } catch (YAMLException e) {
            throw text.wrong("invalid YAML: " + e.getMessage());
        }
    }

    private static TextException syntax(SourceText text, MarkedYAMLException e) {
        Mark at = e.getProblemMark();
        Mark begun = Objects.requireNonNullElse(e.getContextMark(), at);
        String context = begun.getLine() == at.getLine() ? "" : " in what begins in line " + (begun.getLine() + 1);
        return text.unusualSpace()
                .filter(space -> space.line() >= begun.getLine() && space.line() <= at.getLine() + 1)
                .orElseGet(() -> new TextException(
                        text.name(),
                        at.getLine() + 1,
                        at.getColumn() + 1,
                        "invalid YAML: " + EscapedText.line(e.getProblem()) + context
                                + "; check the indentation, and put text with signs such as : * ? { in quotes"));
    }

    private Yaml document() {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(TextReader.BYTES_MAX);
        options.setNestingDepthLimit(DEPTH_MAX);
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        Resolver untyped = new Resolver() {
            @Override
            public Tag resolve(NodeId kind, String value, boolean implicit) {
                return kind == NodeId.scalar && implicit ? UNTYPED : super.resolve(kind, value, implicit);
            }
        };
        Composer composer = new Composer(new ParserImpl(new StreamReader(text.text()), options), untyped, options);
        Yaml document = Yaml.nothing(new Place(text.name(), 0));
        while (composer.checkNode()) {
            Node node = composer.getNode();
            Yaml next = value(node, place(node), 0);
            if (!next.isNull() && !document.isNull()) {
                throw next.wrong("a second document begins here; put each into a file of its own");
            }
            document = next.isNull() ? document : next;
        }
        return document;
    }

    private Place place(Node node) {
        return new Place(text.name(), node.getStartMark().getLine() + 1);
    }

    private Yaml value(Node node, Place place, int depth) {
        expanded += VALUE_BYTES;
        if (depth > DEPTH_MAX || expanded > EXPANDED_MAX) {
            throw place.wrong("the document is too large with its aliases, or an alias contains itself");
        }
        String tag = PLAIN.contains(node.getTag()) || TYPED.contains(node.getTag())
                ? ""
                : node.getTag().getValue();
        if (!tag.isEmpty() && !tags.contains(tag)) {
            throw place.wrong("the tag '" + tag + "' is not supported; put text that begins with ! in quotes");
        }
        Yaml empty = Yaml.nothing(place, tag);
        if (node instanceof SequenceNode list) {
            return empty.withItems(list.getValue().stream()
                    .map(item -> value(item, place(item), depth + 1))
                    .toList());
        }
        return node instanceof MappingNode map
                ? empty.withFields(fields(map, depth))
                : scalar((ScalarNode) node, empty);
    }

    private Yaml scalar(ScalarNode node, Yaml empty) {
        String value = spelling(node);
        if (!PLAIN.contains(node.getTag())) {
            return empty.withText(value);
        }
        if (value.isEmpty() && node.getAnchor() != null) {
            throw empty.wrong("this is an anchor without a value; put text that begins with & in quotes");
        }
        return NULLS.contains(value) ? empty : empty.withPlain(value);
    }

    /** Text that was pasted from a web page is valid YAML with another meaning. */
    private String spelling(ScalarNode node) {
        String value = node.getValue();
        expanded += value.length();
        if (node.isPlain() && ODD_SPACE.matcher(value).find()) {
            throw place(node).wrong("'" + value + "' has an unusual or invisible space; write ordinary spaces");
        }
        if (node.isPlain() && CURLY.matcher(value).matches()) {
            throw place(node).wrong(value + " has typographic quotes; write \" or '");
        }
        return value;
    }

    /** Returns whether a value is refused unless it has quotes. */
    static boolean needsQuotes(String value) {
        return ODD_SPACE.matcher(value).find() || CURLY.matcher(value).matches();
    }

    private Map<String, Yaml> fields(MappingNode map, int depth) {
        Map<String, Yaml> fields = new LinkedHashMap<>();
        Map<String, Place> written = new HashMap<>();
        for (NodeTuple entry : map.getValue()) {
            Place place = place(entry.getKeyNode());
            if (!(entry.getKeyNode() instanceof ScalarNode key)) {
                throw place.wrong("expected a name; put text that begins with { or [ in quotes");
            }
            Place first = written.put(spelling(key), place);
            if (first != null) {
                duplicates.accept(
                        place.wrong("'" + key.getValue() + "' is also given in line " + first.line() + "; remove one"));
            }
            Yaml value = value(entry.getValueNode(), place, depth + 1);
            if (key.isPlain() && key.getValue().equals("<<")) {
                (value.isList() ? value.items() : List.of(value))
                        .forEach(base -> base.fields().forEach(fields::putIfAbsent));
            } else {
                fields.put(key.getValue(), value);
            }
        }
        return fields;
    }
}
