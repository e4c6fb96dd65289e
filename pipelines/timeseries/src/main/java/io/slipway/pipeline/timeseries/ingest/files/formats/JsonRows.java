package io.slipway.pipeline.timeseries.ingest.files.formats;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.slipway.pipeline.timeseries.model.JsonProblem;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the objects of a JSON file: one a line, one after the other, or in an array, which may be inside an object.
 * Unless each has its line, everything after a syntax error is one invalid row. Not thread-safe.
 */
public final class JsonRows implements Closeable {
    /** The path of rows that are not inside an object. */
    public static final String TOP = ".";

    /** Python writes NaN for a missing number. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private static final int MAX_PATHS = 30;

    /**
     * An object, or why there is none.
     *
     * @param number its line if each has one, else its position, starting with 1
     * @param bytes returns its text
     */
    public record JsonRow(
            long number,
            JsonNode object,
            Supplier<byte[]> bytes,
            @Nullable String problem) {}

    private final InputStream in;
    private final String path;
    private final @Nullable LineReader lines;
    private @Nullable JsonParser parser;
    private boolean inArray;
    private long number;

    /** @param path {@link #TOP}, or one of {@link #arrays} */
    public JsonRows(BufferedInputStream in, String path) throws IOException {
        this.in = in;
        this.path = path;
        lines = path.equals(TOP) && hasLines(start(in)) ? new LineReader(in) : null;
        parser = lines == null ? JSON.createParser(in) : null;
    }

    /** The first two lines of {@code in} at least. Consumes nothing. */
    public static byte[] start(BufferedInputStream in) throws IOException {
        in.mark(2 * LineReader.MAX_LINE + 1);
        byte[] start = in.readNBytes(2 * LineReader.MAX_LINE);
        in.reset();
        return start;
    }

    /** Whether a file with this start looks like JSON. */
    public static boolean isJson(byte[] start) {
        String text = new String(start, StandardCharsets.ISO_8859_1).stripLeading();
        return text.startsWith("{") || text.startsWith("[");
    }

    /** Whether the first or, as that may be broken, the second line is a whole object. */
    private static boolean hasLines(byte[] start) throws IOException {
        try (JsonParser json = JSON.createParser(start)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return false;
            }
            int line = json.currentLocation().getLineNr();
            return json.skipChildren().currentLocation().getLineNr() == line;
        } catch (JsonProcessingException e) {
            return new String(start, StandardCharsets.ISO_8859_1)
                    .strip()
                    .lines()
                    .skip(1)
                    .limit(1)
                    .anyMatch(line -> line.startsWith("{") && line.strip().endsWith("}"));
        }
    }

    /** If {@code in} is a single object: the paths of its arrays of objects, such as {@code data.items}. */
    public static List<String> arrays(InputStream in) throws IOException {
        List<String> paths = new ArrayList<>();
        try (JsonParser json = JSON.createParser(in)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return paths;
            }
            while (!json.getParsingContext().inRoot()) {
                if (json.nextToken() == JsonToken.START_ARRAY) {
                    String path = path(json);
                    if (json.nextToken() == JsonToken.START_OBJECT && paths.size() < MAX_PATHS) {
                        paths.add(path);
                    }
                    while (json.currentToken() != JsonToken.END_ARRAY) {
                        json.skipChildren().nextToken();
                    }
                }
            }
            return json.nextToken() == null ? paths : List.of();
        } catch (JsonProcessingException e) {
            return paths; // reading the rows reports the error
        }
    }

    /** The path of the array that has just begun. */
    private static String path(JsonParser json) {
        Deque<String> names = new ArrayDeque<>();
        for (JsonStreamContext at = json.getParsingContext().getParent(); !at.inRoot(); at = at.getParent()) {
            names.push(at.getCurrentName());
        }
        return names.isEmpty() ? TOP : String.join(".", names);
    }

    /** Parses exactly one value. */
    public static JsonNode parse(byte[] json) throws IOException {
        return JSON.reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readTree(json);
    }

    /** Offers the next row unparsed, if it has its own line. Returns whether it was taken; if not, it is still next. */
    public boolean offerLine(Predicate<LineReader.Line> takes) throws IOException {
        LineReader.Line line = lines == null ? null : lines.next();
        if (lines == null || line == null) {
            return false;
        }
        boolean taken = !line.tooLong() && takes.test(line);
        if (!taken) {
            lines.unread(List.of(line));
        }
        return taken;
    }

    /** The next row, or null at the end. */
    public @Nullable JsonRow next() throws IOException {
        if (parser != null) {
            return next(parser);
        }
        LineReader.Line line = lines == null ? null : lines.next();
        if (line == null) {
            return null;
        }
        number = line.number();
        try {
            return line.tooLong()
                    ? invalid(line::bytes, "the line is longer than " + LineReader.MAX_LINE + " bytes")
                    : row(parse(line.bytes()), line::bytes);
        } catch (JsonProcessingException e) {
            return invalid(line::bytes, "not one JSON object: " + problem(e));
        }
    }

    private @Nullable JsonRow next(JsonParser json) throws IOException {
        number++;
        try {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.END_ARRAY) {
                    inArray = false;
                } else if (inArray || (path.equals(TOP) && token != JsonToken.START_ARRAY)) {
                    JsonNode value = JSON.readTree(json);
                    return row(value, () -> value.toString().getBytes(StandardCharsets.UTF_8));
                } else if (token == JsonToken.START_ARRAY) {
                    inArray = path(json).equals(path);
                    if (!inArray) {
                        json.skipChildren();
                    }
                }
            }
            return null;
        } catch (JsonProcessingException e) {
            parser = null;
            JsonLocation at = json.currentLocation();
            return invalid(
                    () -> new byte[0],
                    "not JSON from line " + at.getLineNr() + ", column " + at.getColumnNr() + " on: " + problem(e));
        }
    }

    private JsonRow row(JsonNode value, Supplier<byte[]> bytes) {
        return value.isObject()
                ? new JsonRow(number, value, bytes, null)
                : invalid(bytes, "expected a JSON object, found " + value.getNodeType());
    }

    private JsonRow invalid(Supplier<byte[]> bytes, String problem) {
        return new JsonRow(number, JSON.missingNode(), bytes, problem);
    }

    private static String problem(JsonProcessingException e) {
        String message = JsonProblem.text(e);
        return message.contains("UTF-8") ? message + "; set encoding, such as windows-1252" : message;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
