package io.slipway.runtime.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A JSON text that was parsed in one pass, with its duplicate names and the line of each value. Paths have the format
 * of Marathon's errors, such as {@code /healthChecks(0)/portIndex}.
 */
public final class JsonSource {
    /** Only so many duplicates are reported, because a text may contain nothing else. */
    static final int DUPLICATES_MAX = 20;

    private static final JsonFactory FACTORY = new JsonFactory();

    private final List<Duplicate> duplicates = new ArrayList<>();
    private final boolean keepsValues;
    private final Node root;

    /** @param children the members of an object or list, by their step in a path: {@code /name} or {@code (0)} */
    private record Node(@Nullable Object value, int line, Map<String, Node> children) {}

    /** A name that an object has twice. Parsers silently use the last value. */
    public record Duplicate(String path, int firstLine, int line) {
        /** Returns a warning without a full stop. */
        public String inWords() {
            return places() + "; the last one counts";
        }

        /** Returns the message of a reader that refuses duplicates. */
        public String asError() {
            return places() + "; remove one of them";
        }

        private String places() {
            String lines =
                    firstLine == line ? "twice in line " + line : "in line " + firstLine + " and in line " + line;
            return EscapedText.line(path) + " is given " + lines;
        }
    }

    private JsonSource(JsonParser parser, boolean keepsValues) throws IOException {
        this.keepsValues = keepsValues;
        root = node(parser);
    }

    /** @throws TextException if the text is not one JSON value, with the position and what to do */
    public static JsonSource parse(SourceText text) {
        return parse(text, true);
    }

    /** Checks a text like {@link #parse} and returns its duplicates. It builds no tree, so it suits large requests. */
    public static List<Duplicate> check(SourceText text) {
        return parse(text, false).duplicates();
    }

    private static JsonSource parse(SourceText text, boolean keepsValues) {
        try (JsonParser parser = FACTORY.createParser(text.text().toCharArray())) {
            try {
                if (parser.nextToken() == null) {
                    throw text.wrong("it is empty; expected JSON");
                }
                JsonSource source = new JsonSource(parser, keepsValues);
                if (parser.nextToken() != null) {
                    throw text.wrongAt(
                            (int) parser.currentTokenLocation().getCharOffset(),
                            "the JSON value ends before this; remove the rest, or the bracket that ends it too early");
                }
                return source;
            } catch (JsonProcessingException e) {
                throw JsonSyntaxError.describe(text, e, parser);
            } catch (NumberFormatException e) {
                throw text.wrongAt((int) parser.currentTokenLocation().getCharOffset(), JsonSyntaxError.NUMBER);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Node node(JsonParser parser) throws IOException {
        int line = parser.currentTokenLocation().getLineNr();
        return switch (parser.currentToken()) {
            case START_OBJECT -> object(parser, line);
            case START_ARRAY -> list(parser, line);
            case VALUE_STRING -> new Node(parser.getText(), line, Map.of());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new Node(parser.getDecimalValue(), line, Map.of());
            case VALUE_TRUE, VALUE_FALSE -> new Node(parser.getBooleanValue(), line, Map.of());
            default -> new Node(null, line, Map.of());
        };
    }

    private Node object(JsonParser parser, int line) throws IOException {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        Map<String, Node> children = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            parser.nextToken();
            Node child = node(parser);
            fields.put(name, child.value);
            Node earlier = children.put("/" + name, child);
            if (earlier != null && duplicates.size() < DUPLICATES_MAX) {
                duplicates.add(new Duplicate(path(parser.getParsingContext()), earlier.line, child.line));
            }
        }
        return keepsValues ? new Node(fields, line, children) : new Node(null, line, Map.of());
    }

    private Node list(JsonParser parser, int line) throws IOException {
        List<@Nullable Object> items = new ArrayList<>();
        Map<String, Node> children = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            Node child = node(parser);
            if (keepsValues) {
                children.put("(" + items.size() + ")", child);
                items.add(child.value);
            }
        }
        return new Node(items, line, children);
    }

    private static String path(JsonStreamContext at) {
        return at.inRoot()
                ? ""
                : path(at.getParent()) + (at.inArray() ? "(" + at.getCurrentIndex() + ")" : "/" + at.getCurrentName());
    }

    /** Returns the content as maps, lists, strings, {@code BigDecimal}s, booleans and nulls. */
    public @Nullable Object value() {
        return root.value;
    }

    /** Returns the first {@value #DUPLICATES_MAX} duplicate names. */
    public List<Duplicate> duplicates() {
        return List.copyOf(duplicates);
    }

    /** Returns the line of the value at a path, or of its nearest parent; 0 if that is the whole text. */
    public int line(String path) {
        return line(root, path, 0);
    }

    /** Names may contain slashes, so the longest step that exists is taken. */
    private static int line(Node node, String path, int otherwise) {
        for (int end = path.length(); end > 0; end--) {
            boolean isStep = end == path.length() || "/(".indexOf(path.charAt(end)) >= 0;
            Node child = isStep ? node.children.get(path.substring(0, end)) : null;
            if (child != null) {
                return line(child, path.substring(end), child.line);
            }
        }
        return otherwise;
    }
}
